//! One finding of the readiness check: who must act, and where.

use crate::common::site::Site;
use serde::Serialize;
use vestibule_api::bodies::readiness::ReadinessItem;
use vestibule_engine::ShowtimeId;

/// What is wrong. Pages show the messages `ready-{code}` and `ready-{code}-next`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub(crate) enum Risk {
    NoPaymentMethod {},
    NoAccessCodes {},
    NoGeneralSale {},
    BeaconUnreachable {},
    DrawOverdue {
        round: u64,
    },
    TimetableConflict {
        /// The date's page that has the time.
        page: &'static str,
    },
    NoEmail {},
    /// The codes should appear at least this many hours before the start.
    LateCodes {
        hours: u64,
    },
    SharedShard {},
    AbovePaymentLimit {
        rate: u32,
        max: u32,
    },
    AboveEmailLimit {
        rate: u32,
        max: u32,
    },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Warning {
    pub(crate) risk: Risk,
    /// The draft, date or round that it concerns.
    pub(crate) showtime: ShowtimeId,
    pub(crate) is_draft: bool,
}

impl Risk {
    pub(crate) const fn code(self) -> &'static str {
        match self {
            Self::NoPaymentMethod {} => "no_payment_method",
            Self::NoAccessCodes {} => "no_access_codes",
            Self::NoGeneralSale {} => "no_general_sale",
            Self::BeaconUnreachable {} => "beacon_unreachable",
            Self::DrawOverdue { .. } => "draw_overdue",
            Self::TimetableConflict { .. } => "timetable_conflict",
            Self::NoEmail {} => "no_email",
            Self::LateCodes { .. } => "late_codes",
            Self::SharedShard {} => "shared_shard",
            Self::AbovePaymentLimit { .. } => "above_payment_limit",
            Self::AboveEmailLimit { .. } => "above_email_limit",
        }
    }

    const fn actor(self) -> &'static str {
        match self {
            Self::NoPaymentMethod {} | Self::BeaconUnreachable {} | Self::NoEmail {} | Self::SharedShard {} => {
                "operator"
            }
            _ => "organiser",
        }
    }

    fn detail(self) -> String {
        match self {
            Self::NoPaymentMethod {} => {
                "nobody can pay: connect a payment account with the gateways' --payments, or have the organiser offer bank transfers".to_owned()
            }
            Self::NoAccessCodes {} => "buyers need an access code, and there is none: create or import codes".to_owned(),
            Self::NoGeneralSale {} => "no general sale follows the presale: schedule one".to_owned(),
            Self::BeaconUnreachable {} => {
                "the draw needs drand, which a gateway cannot reach: set or check --drand-url on every gateway".to_owned()
            }
            Self::DrawOverdue { round } => {
                format!("the draw is waiting for beacon round {round}: enter it on the dashboard, or with `vestibule ctl beacon`")
            }
            Self::TimetableConflict { .. } => {
                "a phase, tier, deadline or entry day does not fit the times of the sale: correct it".to_owned()
            }
            Self::NoEmail {} => "the sale depends on email, and none is sent: start a relay with [mail]".to_owned(),
            Self::LateCodes { hours } => {
                format!("the entry codes would not all be emailed when the doors open: show them {hours} h before the start")
            }
            Self::SharedShard {} => {
                "this large sale shares its shard with others: add a shard, so that the organiser can use dedicated capacity".to_owned()
            }
            Self::AbovePaymentLimit { rate, max } => {
                format!("the queue admits {rate} people a minute, and the provider takes {max} payments: lower the admission rate")
            }
            Self::AboveEmailLimit { rate, max } => {
                format!("the queue admits {rate} people a minute, and the mail server takes {max} emails: lower the admission rate")
            }
        }
    }
}

impl Warning {
    /// The back office page on which it is resolved or shown.
    pub(crate) fn path(&self) -> String {
        let id = self.showtime;
        let showtime = |page: &str| format!("/organiser/showtimes/{id}{page}");
        let draft = |step: &str| format!("/organiser/drafts/{id}/{step}");
        match (self.risk, id.tour()) {
            (Risk::NoPaymentMethod {}, _) => "/organiser/money".to_owned(),
            (Risk::NoEmail {}, _) => "/organiser/mail".to_owned(),
            (Risk::TimetableConflict { .. }, _) if self.is_draft => draft("prices"),
            (Risk::BeaconUnreachable {}, _) if self.is_draft => draft("schedule"),
            _ if self.is_draft => draft("limits"),
            (Risk::NoAccessCodes {}, _) => showtime("/entry"),
            (Risk::NoGeneralSale {} | Risk::BeaconUnreachable {}, Some(tour)) => format!("/organiser/tours/{tour}"),
            (Risk::NoGeneralSale {}, _) => showtime("/phases"),
            (Risk::TimetableConflict { page }, _) => showtime(page),
            (Risk::LateCodes { .. }, _) => showtime("/resale"),
            (Risk::SharedShard {}, _) if !id.is_round() => showtime("/sale#rush"),
            (Risk::AbovePaymentLimit { .. } | Risk::AboveEmailLimit { .. }, _) => showtime("#rate"),
            _ => showtime(""),
        }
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
