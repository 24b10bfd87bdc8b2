//! One finding of the readiness check: who must act, and where.

use crate::common::site::Site;
use crate::services::sales::timetable::{Conflict, Slot};
use vestibule_api::bodies::readiness::ReadinessItem;
use vestibule_engine::{PHASES_MAX, ShowtimeId};
use vestibule_proto::v1::ClashCause;

/// What is wrong. Pages show the messages `ready-{code}` and `ready-{code}-next`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Risk {
    NoPaymentMethod {
        /// Whether the organisation has saved a bank account.
        has_account: bool,
        /// For the draft of a copy: the date whose terms of bank transfers it will get.
        original: Option<ShowtimeId>,
    },
    NoAccessCodes,
    NoGeneralSale {
        /// The number of upcoming phases.
        phase_count: usize,
    },
    BeaconUnreachable,
    DrawOverdue {
        round: u64,
    },
    TimetableConflict {
        conflict: Conflict,
        /// The promo code whose end it is.
        promo_code: Option<String>,
    },
    NoEmail,
    /// The codes should appear at least this many hours before the start.
    LateCodes {
        hours: u64,
    },
    SharedShard {
        /// For a round: one of its dates, whose settings reserve the capacity for the whole tour.
        date: Option<ShowtimeId>,
    },
    /// Another large sale opens at about the same time. It may be another organisation's, so nothing names it.
    OpeningClash {
        cause: ClashCause,
    },
    AbovePaymentLimit {
        rate: u32,
        max: u32,
    },
    AboveEmailLimit {
        rate: u32,
        max: u32,
    },
    /// An email to all of a ballot's entrants takes more than a day.
    AboveDailyEmailLimit {
        entries: u32,
        /// The number of bulk emails that a day allows.
        max: u32,
    },
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Warning {
    pub(crate) risk: Risk,
    /// The draft, date or round that it concerns.
    pub(crate) showtime: ShowtimeId,
    pub(crate) is_draft: bool,
}

impl Risk {
    pub(crate) const fn code(&self) -> &'static str {
        match self {
            Self::NoPaymentMethod { .. } => "no_payment_method",
            Self::NoAccessCodes => "no_access_codes",
            Self::NoGeneralSale { .. } => "no_general_sale",
            Self::BeaconUnreachable => "beacon_unreachable",
            Self::DrawOverdue { .. } => "draw_overdue",
            Self::TimetableConflict { .. } => "timetable_conflict",
            Self::NoEmail => "no_email",
            Self::LateCodes { .. } => "late_codes",
            Self::SharedShard { .. } => "shared_shard",
            Self::OpeningClash { .. } => "opening_clash",
            Self::AbovePaymentLimit { .. } => "above_payment_limit",
            Self::AboveEmailLimit { .. } => "above_email_limit",
            Self::AboveDailyEmailLimit { .. } => "above_daily_email_limit",
        }
    }

    const fn actor(&self) -> &'static str {
        match self {
            Self::NoPaymentMethod { .. }
            | Self::BeaconUnreachable
            | Self::NoEmail
            | Self::AboveDailyEmailLimit { .. }
            | Self::OpeningClash { .. }
            | Self::SharedShard { .. } => "operator",
            _ => "organiser",
        }
    }

    fn detail(&self) -> String {
        match self {
            Self::NoPaymentMethod { .. } => {
                "nobody can pay: connect a payment account with the gateways' --payments, or have the organiser offer bank transfers".to_owned()
            }
            Self::NoAccessCodes => "buyers need an access code, and there is none: create or import codes".to_owned(),
            Self::NoGeneralSale { .. } => "no general sale follows the presale: schedule one".to_owned(),
            Self::BeaconUnreachable => {
                "the draw needs drand, which a gateway cannot reach: set or check --drand-url on every gateway".to_owned()
            }
            Self::DrawOverdue { round } => {
                format!("the draw is waiting for beacon round {round}: enter it on the dashboard, or with `vestibule ctl beacon`")
            }
            Self::TimetableConflict { .. } => {
                "a phase, tier, promo code, deadline or entry day does not fit the times of the sale: correct it".to_owned()
            }
            Self::NoEmail => "the sale depends on email, and none is sent: start a relay with [mail]".to_owned(),
            Self::LateCodes { hours } => {
                format!("the entry codes would not all be emailed when the doors open: show them {hours} h before the start")
            }
            Self::SharedShard { .. } => {
                "this large sale shares its shard with others: add a shard, so that the organiser can use dedicated capacity".to_owned()
            }
            Self::OpeningClash { cause: ClashCause::SameGroup } => {
                "another large sale opens within an hour in the same shard: add a shard for dedicated capacity, or have the organiser move the opening".to_owned()
            }
            Self::OpeningClash { cause: ClashCause::SameLeader | ClashCause::Unspecified } => {
                "another large sale opens within an hour on the same node: add a node, or have the organiser move the opening".to_owned()
            }
            Self::AbovePaymentLimit { rate, max } => {
                format!("the queue admits {rate} people a minute, and the provider takes {max} payments: lower the admission rate")
            }
            Self::AboveDailyEmailLimit { entries, max } => {
                format!("the ballot has {entries} entries, and the relay sends {max} bulk emails a day: raise the mail server's limits")
            }
            Self::AboveEmailLimit { rate, max } => {
                format!("the queue admits {rate} people a minute, and the mail server takes {max} emails: lower the admission rate")
            }
        }
    }
}

impl Warning {
    /// The control that resolves it, or else the place that shows it.
    pub(crate) fn path(&self) -> String {
        let id = self.showtime;
        self.control_path().unwrap_or_else(|| match self.is_draft {
            true => format!("/organiser/drafts/{id}/review#readiness"),
            false => format!("/organiser/showtimes/{id}#readiness"),
        })
    }

    /// The page and anchor of the control that resolves it. `None` if only the operator can.
    pub(crate) fn control_path(&self) -> Option<String> {
        let id = self.showtime;
        let page_of = |id: ShowtimeId, page: &str| format!("/organiser/showtimes/{id}{page}");
        let page = |page: &str| page_of(id, page);
        let step = |step: &str| format!("/organiser/drafts/{id}/{step}");
        Some(match self.risk {
            Risk::NoPaymentMethod { has_account: false, .. } => "/organiser/money#bank".to_owned(),
            Risk::NoPaymentMethod { original: Some(original), .. } => page_of(original, "/sale#transfers"),
            Risk::NoPaymentMethod { .. } if self.is_draft => step("review#transfers"),
            Risk::NoPaymentMethod { .. } => page("/sale#transfers"),
            Risk::NoAccessCodes => page("/entry#count"),
            Risk::NoGeneralSale { phase_count } => match id.tour() {
                Some(tour) => format!("/organiser/tours/{tour}#name-new"),
                None => page(&format!("/phases#name-{}", phase_count.min(PHASES_MAX - 1))),
            },
            Risk::BeaconUnreachable if self.is_draft => step("schedule#method"),
            Risk::BeaconUnreachable => format!("/organiser/tours/{}#public-{id}", id.tour()?),
            Risk::DrawOverdue { .. } => page("#beacon"),
            Risk::TimetableConflict { promo_code: Some(ref code), .. } => {
                let code: String = form_urlencoded::byte_serialize(code.as_bytes()).collect();
                page(&format!("/pricing?code={code}#promo-until"))
            }
            Risk::TimetableConflict { conflict, .. } if self.is_draft => match conflict.slot {
                Slot::TypeEnd(index) => step(&format!("prices#type-{index}-until")),
                _ => step("schedule#closes"),
            },
            Risk::TimetableConflict { conflict, .. } => page(&field_of(conflict.slot)),
            Risk::NoEmail | Risk::AboveDailyEmailLimit { .. } => return None,
            Risk::LateCodes { .. } => page("/resale#code-hours"),
            Risk::SharedShard { .. } if self.is_draft => step("limits#rush"),
            Risk::SharedShard { date: Some(date) } => page_of(date, "/sale#rush"),
            Risk::SharedShard { date: None } if id.is_round() => return None,
            Risk::SharedShard { date: None } => page("/sale#rush"),
            Risk::OpeningClash { .. } => match id.tour() {
                Some(tour) => format!("/organiser/tours/{tour}#opens-{id}"),
                None => page("/sale#opens"),
            },
            Risk::AbovePaymentLimit { .. } | Risk::AboveEmailLimit { .. } if self.is_draft => step("limits#rate"),
            Risk::AbovePaymentLimit { .. } | Risk::AboveEmailLimit { .. } => page("#rate"),
        })
    }

    pub(crate) fn body(&self, site: &Site) -> ReadinessItem {
        let mut item = ReadinessItem::default();
        self.risk.code().clone_into(&mut item.code);
        self.risk.actor().clone_into(&mut item.actor);
        item.showtime_id = self.showtime.into();
        item.detail = self.risk.detail();
        item.url = site.url(&self.path());
        item
    }
}

/// The page and anchor of a time, below the path of its date.
fn field_of(slot: Slot) -> String {
    match slot {
        Slot::Phase(index) => format!("/phases#starts-{index}"),
        Slot::TypeEnd(index) => format!("/pricing?type={}#type-until", index + 1),
        Slot::DayFrom(index) => format!("/days#from-{index}"),
        Slot::DayUntil(index) => format!("/days#until-{index}"),
        Slot::Transfers => "/sale#transfers".to_owned(),
        Slot::Returns => "/sale#returns".to_owned(),
        _ => "/sale#closes".to_owned(),
    }
}
