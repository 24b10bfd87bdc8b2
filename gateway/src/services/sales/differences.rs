//! Compares the settings of two dates. The preview and the job that applies it both use this one comparison.
//!
//! Price bands, ticket types and areas are matched by name. [`Timetable::moved`] says which times follow the start.

use super::date_settings::DateSettings;
use super::settings::Setting;
use super::timetable::{Misfit, Move, Timetable};
use crate::services::pricing::promo_codes::{for_other_types, limits_for_other_types};
use crate::services::pricing::ticket_type_spec::TicketTypeSpec;
use crate::services::pricing::ticket_types::find_by_name;
use crate::services::queue::entry_gate::invitation_code_id;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_api::bodies::pricing::TaxPercent;
use vestibule_engine::{
    AreaId, BlockView, CategoryId, EntryWindow, Gate, Method, Millis, Money, PassTerms, PromoCode, PromoCodeView,
    PromoEffect, QueueState, ReturnTerms, Sale, SaleAmendment, SaleAudience, SalePatch, SalePhase, SeatId, SeatState,
    SharedCode, ShowtimeChange, TICKET_TYPES_MAX, TicketAudience, TicketType, TicketTypeId, Timestamp, TransferPolicy,
    TransferTerms, WaitlistTerms,
};

/// The most seats that one command blocks or unblocks.
pub(in crate::services) const SEATS_PER_CHANGE: usize = 10_000;

/// One part of a setting's value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Fact {
    Text(String),
    Number(u32),
    Money(Money),
    Time(Timestamp),
    Span(Millis),
    Flag(bool),
    /// The key of a translated text.
    Word(&'static str),
    Seats(Vec<SeatId>),
}

/// Labelled facts. There are none if the setting is absent.
pub(crate) type Facts = Vec<(&'static str, Fact)>;

/// A setting in which a date differs from the source.
pub(crate) struct Difference {
    /// The kind, and after a colon the name of the band, type, code, hold or area.
    pub(crate) name: String,
    pub(crate) current: Facts,
    pub(crate) new: Facts,
    /// What staff should know before they apply it, or why it cannot be applied.
    pub(crate) conflict: Option<&'static str>,
    pub(crate) is_possible: bool,
}

/// The changes for a setting with an optional warning, or the conflict that prevents them.
type Planned = Result<(Vec<ShowtimeChange>, Option<&'static str>), &'static str>;

fn just(change: ShowtimeChange) -> Planned {
    Ok((vec![change], None))
}

fn settings(patch: SalePatch, accessible_hours: Option<Option<u32>>, counts_addresses: Option<bool>) -> Planned {
    just(ShowtimeChange::Sale(SaleAmendment::Settings { patch: Box::new(patch), accessible_hours, counts_addresses }))
}

fn present<const N: usize>(all: [(&'static str, Option<Fact>); N]) -> Facts {
    all.into_iter().filter_map(|(label, fact)| Some((label, fact?))).collect()
}

fn text(text: &str) -> Option<Fact> {
    (!text.is_empty()).then(|| Fact::Text(text.to_owned()))
}

fn gate_facts(gate: &Gate) -> Facts {
    let admits = match &gate.admits {
        SaleAudience::Anybody => Fact::Word("eligibility-anybody"),
        SaleAudience::Confirmed => Fact::Word("eligibility-confirmed"),
        SaleAudience::Invited => Fact::Word("eligibility-invited"),
        SaleAudience::Shop => Fact::Word("eligibility-shop"),
        SaleAudience::Provider(name) => Fact::Text(name.clone()),
    };
    present([("", Some(admits)), ("", gate.needs_work.then_some(Fact::Word("eligibility-work")))])
}

fn type_facts(it: &TicketTypeSpec) -> Facts {
    let audience = match it.audience.into() {
        TicketAudience::Anybody => None,
        TicketAudience::PromoCode => Some("pricing-for-code"),
        TicketAudience::Counter => Some("pricing-for-counter"),
        TicketAudience::Companion => Some("pricing-for-companion"),
    };
    let mut facts = present([("", text(&it.name)), ("", text(&it.condition)), ("", audience.map(Fact::Word))]);
    facts.extend(
        it.prices.iter().flat_map(|(band, &price)| [("band", Fact::Text(band.clone())), ("", Fact::Money(price))]),
    );
    facts.extend(present([
        ("per-order", it.per_order_max.map(Fact::Number)),
        ("quota", it.quota.map(Fact::Number)),
        ("until", it.until.map(Fact::Time)),
        ("", it.is_tier.map(|is_tier| Fact::Word(if is_tier { "pricing-tier-yes" } else { "pricing-tier-no" }))),
        ("tax", it.tax_rate.map(|it| Fact::Text(TaxPercent::from(it).to_string()))),
        ("", it.is_retired.then_some(Fact::Word("pricing-retired"))),
    ]));
    facts
}

fn code_facts(date: &DateSettings, promo: &PromoCode) -> Facts {
    let types = date.types();
    let name =
        |id: TicketTypeId| id.find_in(&types).map_or(Fact::Word("pricing-full"), |it| Fact::Text(it.name.clone()));
    let limits = date.view.promo_limits.get(&promo.code).cloned().unwrap_or_default();
    let mut facts = present([
        match promo.effect {
            PromoEffect::Percent(percent) => ("percent-off", Some(Fact::Number(percent.into()))),
            PromoEffect::Amount(amount) => ("amount-off", Some(Fact::Money(Money { amount, currency: date.currency }))),
            PromoEffect::Unlock(id) => ("unlocks", Some(name(id))),
        },
        ("uses", promo.uses_max.map(Fact::Number)),
        ("per-order", limits.tickets_max.map(Fact::Number)),
        ("until", promo.until.map(Fact::Time)),
    ]);
    facts.extend(limits.excluded_types.into_iter().map(|id| ("except", name(id))));
    facts
}

fn pass_facts(terms: PassTerms) -> Facts {
    let transfers = match terms.transfers {
        TransferPolicy::Always => ("", None),
        TransferPolicy::FromHours(hours) => ("transfer-hours", Some(Fact::Number(hours))),
        _ => ("", Some(Fact::Word("resale-transfers-never"))),
    };
    let names = terms.checks_names.then_some(Fact::Word("resale-names"));
    present([transfers, ("code-hours", terms.code_hours.map(Fact::Number)), ("", names)])
}

fn band_name(date: &DateSettings, id: CategoryId) -> Fact {
    Fact::Text(date.layout.map.category(id).map(|it| it.name.clone()).unwrap_or_default())
}

fn phase_facts(date: &DateSettings, phases: &[SalePhase]) -> Facts {
    let mut facts = present([("", text(&date.view.settings.phase_name))]);
    for it in phases {
        facts.extend([("from", Fact::Time(it.starts_at)), ("", Fact::Text(it.name.clone()))]);
        facts.extend(it.gate.iter().flat_map(gate_facts));
        for (&id, &amount) in &it.prices {
            facts.extend([("band", band_name(date, id)), ("", Fact::Money(Money { amount, currency: date.currency }))]);
        }
        facts.extend(present([
            ("per-buyer", it.seats_per_buyer_max.map(Fact::Number)),
            ("rate", it.rate_per_minute.map(Fact::Number)),
        ]));
    }
    facts
}

fn window_facts(date: &DateSettings, windows: &[EntryWindow]) -> Facts {
    let mut facts = Facts::new();
    for it in windows {
        facts.extend([("from", Fact::Time(it.from)), ("until", Fact::Time(it.until))]);
        facts.extend(it.categories.iter().map(|&id| ("", band_name(date, id))));
    }
    facts
}

/// Chooses the settings to compare, by the setting and its full name.
pub(super) type Wanted<'a> = &'a (dyn Fn(Setting, &str) -> bool + Sync);

fn hold_facts(seats: &BTreeSet<SeatId>, has_channel: bool) -> Facts {
    if seats.is_empty() {
        return Facts::new();
    }
    let note = has_channel.then_some(Fact::Word("dates-own-code"));
    present([("", Some(Fact::Seats(seats.iter().copied().collect()))), ("", note)])
}

/// The result of a comparison.
pub(super) struct Comparison<'a> {
    from: &'a DateSettings,
    to: &'a DateSettings,
    now: Timestamp,
    wanted: Wanted<'a>,
    /// The source's times, moved to the target's start.
    times: Timetable,
    pub(super) differences: Vec<Difference>,
    /// The values of the wanted settings in which the dates agree.
    pub(super) matching: Vec<Facts>,
    /// What removes all differences that can be removed.
    pub(super) changes: Vec<ShowtimeChange>,
}

impl<'a> Comparison<'a> {
    pub(super) fn new(from: &'a DateSettings, to: &'a DateSettings, now: Timestamp, wanted: Wanted<'a>) -> Self {
        let times = from.timetable().moved(Move::Start(to.record.starts_at, &to.zone));
        let mut it =
            Self { from, to, now, wanted, times, differences: Vec::new(), matching: Vec::new(), changes: Vec::new() };
        if !to.view.is_cancelled {
            it.compare_prices();
            let types = it.compare_types();
            it.compare_codes(&types);
            it.compare_access();
            it.compare_schedule();
            it.compare_terms();
            it.compare_pass_terms();
            it.compare_limits();
            it.compare_holds();
        }
        it
    }

    /// Returns whether the setting will change.
    fn add(&mut self, setting: Setting, facts: [Facts; 2], planned: Planned) -> bool {
        self.add_named(setting, setting.name().to_owned(), facts, planned)
    }

    /// For one band, type, code, hold or area.
    fn add_item(&mut self, setting: Setting, item: &str, facts: [Facts; 2], planned: Planned) -> bool {
        self.add_named(setting, format!("{}:{item}", setting.name()), facts, planned)
    }

    fn add_named(&mut self, setting: Setting, name: String, [current, new]: [Facts; 2], planned: Planned) -> bool {
        let is_shared = setting.belongs_to_rounds() && self.to.record.showtime.tour().is_some();
        if is_shared || !(self.wanted)(setting, &name) {
            return false;
        }
        if current == new {
            self.matching.push(new);
            return false;
        }
        let is_possible = planned.is_ok();
        let (changes, conflict) = planned.unwrap_or_else(|conflict| (Vec::new(), Some(conflict)));
        self.changes.extend(changes);
        self.differences.push(Difference { name, current, new, conflict, is_possible });
        is_possible
    }

    fn add_plain(&mut self, setting: Setting, facts: fn(&DateSettings) -> Facts, planned: Planned) {
        self.add(setting, [self.to, self.from].map(facts), planned);
    }

    /// A warning if the target's timetable would get a conflict from this edit alone.
    fn conflict_after(&self, edit: impl FnOnce(&mut Timetable)) -> Option<&'static str> {
        let mut times = self.to.timetable();
        let known = times.conflicts(self.now);
        edit(&mut times);
        let mut new = times.conflicts(self.now).into_iter().filter(|it| !known.contains(it));
        new.find_map(|it| match it.misfit {
            Misfit::BeforeOpening => Some("before-opening"),
            Misfit::AfterClosing => Some("after-closing"),
            // All dates of an event have the same running time.
            Misfit::OutsidePerformance => None,
        })
    }

    fn band(&self, id: CategoryId) -> Result<CategoryId, &'static str> {
        self.from.layout.map.category(id).and_then(|it| self.to.layout.map.category_id(&it.name)).ok_or("band")
    }

    fn same_currency(&self) -> Result<(), &'static str> {
        if self.from.currency == self.to.currency { Ok(()) } else { Err("currency") }
    }

    fn compare_prices(&mut self) {
        let types = self.to.ticket_types();
        let mut prices = vec![None; self.to.view.availability.len()];
        for band in &self.from.view.availability {
            let Some(there) = self.to.view.availability.iter().find(|it| it.name == band.name) else { continue };
            let mut reduced = types.iter().filter(|it| !it.is_retired).filter_map(|it| it.prices.get(&band.name));
            let warning = reduced.any(|it| it.amount > band.price.amount).then_some("dearer");
            let facts = [there, band].map(|it| vec![("", Fact::Money(it.price))]);
            if self.add_item(Setting::Price, &band.name, facts, self.same_currency().map(|()| (Vec::new(), warning))) {
                prices[usize::from(there.category.0)] = Some(band.price);
            }
        }
        self.changes.extend(prices.iter().any(Option::is_some).then_some(ShowtimeChange::Prices(prices)));
    }

    /// Returns the types that the date will have.
    fn compare_types(&mut self) -> Vec<TicketType> {
        let from = self.from;
        let to = self.to;
        let current = self.to.ticket_types();
        let [from_types, to_types] = [from, to].map(DateSettings::types);
        let before = to.view.settings.types.clone();
        let mut all = before.clone();
        let position = |types, name: &str| find_by_name(types, name).map(|it| usize::from(it.0) - 1);
        for (index, spec) in from.ticket_types().iter().enumerate() {
            // A type that differs only in its name was renamed.
            let is_renamed = |it: &TicketTypeSpec| {
                position(&from_types, &it.name).is_none()
                    && TicketTypeSpec { name: spec.name.clone(), ..it.clone() } == *spec
            };
            let there = position(&to_types, &spec.name).or(current.get(index).is_some_and(is_renamed).then_some(index));
            if position(&from_types, &spec.name) != Some(index) || there.is_none() && spec.is_retired {
                continue;
            }
            let fits = if there.is_some() || all.len() < TICKET_TYPES_MAX { self.same_currency() } else { Err("full") };
            let resolved = fits.and_then(|()| spec.resolve(&to.layout.map, to.currency).or(Err("band")));
            let is_dearer = to
                .view
                .availability
                .iter()
                .any(|it| spec.prices.get(&it.name).is_some_and(|own| own.amount > it.price.amount));
            let facts = [there.map(|it| type_facts(&current[it])).unwrap_or_default(), type_facts(spec)];
            let resolved = resolved.map(|it| spec.settings(it));
            let conflict = self.conflict_after(|times| times.types.extend(resolved.clone()));
            let planned = resolved.clone().map(|_| (Vec::new(), conflict.or(is_dearer.then_some("dearer"))));
            match (self.add_item(Setting::Type, &spec.name, facts, planned), resolved, there) {
                (true, Ok(it), Some(index)) => all[index] = it,
                (true, Ok(it), None) => all.push(it),
                _ => {}
            }
        }
        self.changes.extend((all != before).then(|| ShowtimeChange::for_types(to.view.types_version, all.clone())));
        all.into_iter().map(|it| it.ticket_type).collect()
    }

    fn compare_codes(&mut self, types: &[TicketType]) {
        let from = self.from;
        let to = self.to;
        let from_types = from.types();
        let known: BTreeMap<_, _> = to.codes.iter().map(|it| (&it.promo.code, it)).collect();
        for PromoCodeView { promo, .. } in &from.codes {
            let there = known.get(&promo.code);
            if there.is_none() && promo.until.is_some_and(|until| until <= self.now) {
                continue;
            }
            let limits =
                from.view.promo_limits.get(&promo.code).map(|it| limits_for_other_types(it, &from_types, types));
            let planned = match for_other_types(promo, &from_types, types) {
                None => Err("type"),
                Some(_) if matches!(promo.effect, PromoEffect::Amount(_)) && from.currency != to.currency => {
                    Err("currency")
                }
                Some(_) if there.zip(promo.uses_max).is_some_and(|(it, max)| it.uses > max) => Err("uses"),
                Some(new) if there.is_none() && limits.is_none() => just(ShowtimeChange::PromoCode(new, 0)),
                Some(new) => Ok((
                    vec![ShowtimeChange::LimitedPromoCode(new, limits.unwrap_or_default())],
                    there.and(Some("code")),
                )),
            };
            let facts = [there.map(|it| code_facts(to, &it.promo)).unwrap_or_default(), code_facts(from, promo)];
            self.add_item(Setting::Code, &promo.code, facts, planned);
        }
    }

    fn compare_access(&mut self) {
        let [current, new] = [self.to, self.from].map(|it| &it.view.settings);
        let lacks_codes = new.admits == SaleAudience::Invited && current.admits != SaleAudience::Invited;
        let gate = Ok((vec![ShowtimeChange::Gate(new.gate())], lacks_codes.then_some("invitations")));
        self.add_plain(Setting::Access, |it| gate_facts(&it.view.settings.gate()), gate);

        let salt = self.to.view.code_owner.unwrap_or(self.to.record.showtime);
        let code = new.shared_code().map(|it| SharedCode { fingerprint: invitation_code_id(salt, &it.text), ..it });
        let facts = |date: &DateSettings| {
            let Some(code) = date.view.settings.shared_code() else { return Facts::new() };
            present([("", text(&code.text)), ("uses", code.orders_max.map(Fact::Number))])
        };
        self.add_plain(Setting::SharedCode, facts, just(ShowtimeChange::SharedCode(code)));
    }

    fn compare_schedule(&mut self) {
        let from = self.from;
        let to = self.to;
        let mut phases = self.times.phases.clone();
        if to.record.showtime.tour().is_some() {
            for phase in &mut phases {
                phase.gate = None;
                phase.rate_per_minute = None;
            }
        }
        let facts = [phase_facts(to, &to.view.settings.phases), phase_facts(from, &phases)];
        let matched = phases.iter_mut().try_for_each(|it| {
            let prices = it.prices.iter().map(|(&id, &amount)| Ok((self.same_currency().and(self.band(id))?, amount)));
            prices.collect::<Result<_, &'static str>>().map(|prices| it.prices = prices)
        });
        let conflict = self.conflict_after(|times| times.phases.clone_from(&phases));
        let change = ShowtimeChange::Phases(from.view.settings.phase_name.clone(), phases);
        let has_new_phases = self.add(Setting::Phases, facts, matched.map(|()| (vec![change], conflict)));

        let mut windows = self.times.windows.clone();
        let facts = [window_facts(to, &to.view.settings.windows), window_facts(from, &windows)];
        let matched = windows.iter_mut().try_for_each(|it| {
            it.categories.iter().map(|&id| self.band(id)).collect::<Result<_, _>>().map(|all| it.categories = all)
        });
        self.add(Setting::Windows, facts, matched.and(just(ShowtimeChange::EntryWindows(windows))));

        let Sale { method, prequeue_at, opens_at, beacon, .. } = from.view.settings.sale();
        if [from, to].iter().all(|it| matches!(it.view.state, QueueState::Scheduled | QueueState::Prequeue)) {
            let patch = SalePatch {
                method: Some(method),
                prequeue_at: Some(prequeue_at),
                opens_at: Some(opens_at),
                beacon: Some(beacon),
                ..SalePatch::default()
            };
            let facts = |date: &DateSettings| {
                let it = &date.view.settings;
                let method = match it.method {
                    Method::Draw => "dates-draw",
                    Method::Fifo => "dates-fifo",
                    Method::Passthrough => "dates-passthrough",
                    Method::Reject => "dates-reject",
                };
                present([
                    ("", Some(Fact::Word(method))),
                    ("joining", it.prequeue_at.map(Fact::Time)),
                    ("from", it.opens_at.map(Fact::Time)),
                ])
            };
            let is_valid = patch.apply(&to.view.settings.sale()).validate().is_ok();
            let moved = to.timetable().moved(Move::Opening { prequeue_at, opens_at });
            let conflict = self.conflict_after(|times| times.clone_from(&moved));
            let planned = settings(patch, None, None).map(|(mut changes, _)| {
                if !has_new_phases && moved.phases != to.view.settings.phases {
                    changes.push(ShowtimeChange::Phases(to.view.settings.phase_name.clone(), moved.phases));
                }
                (changes, conflict)
            });
            self.add_plain(Setting::Opening, facts, if is_valid { planned } else { Err("late") });
        }
        if let Some(end) = self.times.closes_at {
            let facts = [to.view.settings.closes_at, Some(end)].map(|at| present([("", at.map(Fact::Time))]));
            let is_ahead = Some(end) > to.view.settings.opens_at.max(Some(self.now));
            let conflict = self.conflict_after(|times| times.closes_at = Some(end));
            let planned = if is_ahead { Ok((vec![ShowtimeChange::SaleEnd(end)], conflict)) } else { Err("late") };
            self.add(Setting::Closing, facts, planned);
        }
    }

    fn compare_terms(&mut self) {
        let from = self.from;
        let to = self.to;
        let returns = from
            .view
            .settings
            .return_terms()
            .zip(self.times.returns_until)
            .map(|(it, until)| ReturnTerms { until, ..it });
        let facts = |it: ReturnTerms| {
            present([
                ("until", Some(Fact::Time(it.until))),
                ("", it.only_with_waitlist.then_some(Fact::Word("dates-if-wanted"))),
            ])
        };
        self.add(
            Setting::Returns,
            [to.view.settings.return_terms(), returns].map(|it| it.map(facts).unwrap_or_default()),
            just(returns.map_or(ShowtimeChange::NoReturns, ShowtimeChange::ReturnTerms)),
        );

        let transfers = from
            .view
            .settings
            .transfer_terms()
            .zip(self.times.transfers_until)
            .map(|(it, until)| TransferTerms { until, ..it });
        let facts = |it: TransferTerms| vec![("days", Fact::Number(it.days)), ("until", Fact::Time(it.until))];
        let change = transfers.map_or(ShowtimeChange::NoTransfers, ShowtimeChange::TransferTerms);
        let planned = if transfers.is_some() { self.same_currency().and(just(change)) } else { just(change) };
        self.add(
            Setting::Transfers,
            [to.view.settings.transfer_terms(), transfers].map(|it| it.map(facts).unwrap_or_default()),
            planned,
        );

        // The terms come first, because switching the waitlist on can make offers at once.
        if let Some(terms) = from.view.settings.waitlist_terms() {
            let facts = |it: WaitlistTerms| {
                present([
                    ("", Some(Fact::Span(it.offer_ttl))),
                    ("", it.is_open.then_some(Fact::Word("waitlist-org-open-early"))),
                ])
            };
            self.add(
                Setting::Offers,
                [to.view.settings.waitlist_terms().map(facts).unwrap_or_default(), facts(terms)],
                just(ShowtimeChange::WaitlistTerms(terms)),
            );
        }
        let patch = SalePatch { waitlist: Some(from.view.settings.waitlist), ..SalePatch::default() };
        self.add_plain(
            Setting::Waitlist,
            |it| vec![("", Fact::Flag(it.view.settings.waitlist))],
            settings(patch, None, None),
        );

        let message =
            from.view.settings.message.clone().map_or(ShowtimeChange::NoQueueMessage, ShowtimeChange::QueueMessage);
        self.add_plain(
            Setting::Message,
            |it| present([("", it.view.settings.message.clone().map(Fact::Text))]),
            just(message),
        );
        let facts = |it: &DateSettings| {
            it.view
                .settings
                .own_tax()
                .iter()
                .flat_map(|(rate, note)| {
                    present([("tax", text(&TaxPercent::from(*rate).to_string())), ("", text(note))])
                })
                .collect()
        };
        self.add_plain(Setting::Tax, facts, just(ShowtimeChange::OwnTaxRate(from.view.settings.own_tax())));
    }

    fn compare_pass_terms(&mut self) {
        let [current, terms] = [self.to, self.from].map(|it| it.view.settings.pass_terms());
        let has_sold = self.to.view.availability.iter().any(|counts| counts.sold > 0);
        let is_refused = has_sold && terms.stricter_than(&current).is_some();
        let planned = if is_refused { Err("ordered") } else { just(ShowtimeChange::PassTerms(terms)) };
        self.add(Setting::Resale, [current, terms].map(pass_facts), planned);
    }

    fn compare_limits(&mut self) {
        let from = self.from;
        let sale = &from.view.settings.sale();
        let unchanged = SalePatch::default;
        let mut add = |setting, facts: fn(&Sale) -> Facts, patch| {
            self.add(setting, [&self.to.view.settings.sale(), sale].map(facts), settings(patch, None, None));
        };
        add(
            Setting::Limits,
            |it| {
                vec![
                    ("per-buyer", Fact::Number(it.seats_per_buyer_max)),
                    ("per-order", Fact::Number(it.seats_per_hold_max)),
                ]
            },
            SalePatch {
                seats_per_buyer_max: Some(sale.seats_per_buyer_max),
                seats_per_hold_max: Some(sale.seats_per_hold_max),
                ..unchanged()
            },
        );
        let timers = |it: &Sale| {
            let all =
                [it.admission.claim_ttl, it.admission.session_ttl, it.hold_ttl, it.hold_total_max, it.payment_ttl];
            ["claim", "session", "hold", "hold-total", "payment"].into_iter().zip(all.map(Fact::Span)).collect()
        };
        add(
            Setting::Timers,
            timers,
            SalePatch {
                claim_ttl: Some(sale.admission.claim_ttl),
                session_ttl: Some(sale.admission.session_ttl),
                hold_ttl: Some(sale.hold_ttl),
                hold_total_max: Some(sale.hold_total_max),
                payment_ttl: Some(sale.payment_ttl),
                ..unchanged()
            },
        );
        add(
            Setting::Admission,
            |it| {
                vec![
                    ("rate", Fact::Number(it.admission.rate_per_minute)),
                    ("active", Fact::Number(it.admission.active_max)),
                ]
            },
            SalePatch {
                rate_per_minute: Some(sale.admission.rate_per_minute),
                active_max: Some(sale.admission.active_max),
                ..unchanged()
            },
        );
        add(
            Setting::Gaps,
            |it| vec![("", Fact::Flag(it.prevent_orphans))],
            SalePatch { prevent_orphans: Some(sale.prevent_orphans), ..unchanged() },
        );

        let planned = if from.view.settings.counts_addresses {
            just(ShowtimeChange::LimitByAddress)
        } else {
            settings(unchanged(), None, Some(false))
        };
        self.add_plain(Setting::Addresses, |it| vec![("", Fact::Flag(it.view.settings.counts_addresses))], planned);
        self.add_plain(
            Setting::Accessible,
            |it| present([("hours", it.view.settings.accessible_hours.map(Fact::Number))]),
            settings(unchanged(), Some(from.view.settings.accessible_hours), None),
        );
    }

    /// Seats and sizes mean the same only on one plan. The blocks of a replacement also guard seats that were sold before.
    fn compare_holds(&mut self) {
        let from = self.from;
        let to = self.to;
        let none = BTreeSet::new();
        if (from.record.venue, from.record.seat_map_version) != (to.record.venue, to.record.seat_map_version) {
            return;
        }
        let is_free = |date: &DateSettings, seat: &SeatId| {
            date.seats.states.get(seat.0 as usize) == Some(&(SeatState::Available as u8))
        };
        for key @ (reason, channel) in from.holds.keys().chain(to.holds.keys()).collect::<BTreeSet<_>>() {
            let [current, wanted] = [to, from].map(|it| it.holds.get(key).unwrap_or(&none));
            let (added, taken): (Vec<SeatId>, Vec<_>) = wanted.difference(current).partition(|it| is_free(to, it));
            // A seat that was sold from the source's hold stays held on other dates.
            let released: Vec<SeatId> = current.difference(wanted).filter(|it| is_free(from, it)).copied().collect();
            let new = &(current | wanted) - &BTreeSet::from_iter(released.iter().copied());
            let block = |seats: &[SeatId]| {
                ShowtimeChange::Block(BlockView {
                    reason: reason.clone(),
                    channel: channel.clone(),
                    seats: seats.to_vec(),
                })
            };
            let unblocks = released.chunks(SEATS_PER_CHANGE).map(|it| ShowtimeChange::Unblock(it.to_vec()));
            let planned = match Vec::from_iter(unblocks.chain(added.chunks(SEATS_PER_CHANGE).map(block))) {
                _ if to.has_replaced_sales && !released.is_empty() => Err("replaced"),
                changes if changes.is_empty() => Err("taken"),
                changes => Ok((changes, (!taken.is_empty()).then_some("taken"))),
            };
            let facts = [current, &new].map(|seats| hold_facts(seats, channel.is_some()));
            self.add_item(Setting::Hold, reason, facts, planned);
        }
        let [from_areas, to_areas] = [from, to].map(|it| it.view.settings.area_sizes());
        let areas = from_areas.iter().zip(&to_areas).zip(&to.seats.areas).zip(&to.layout.map.areas);
        for ((((&new, &current), counts), area), id) in areas.zip((0..).map(AreaId)) {
            let planned = match counts.held + counts.sold {
                _ if from.has_replaced_sales || to.has_replaced_sales => Err("replaced"),
                taken if taken > new.on_sale() => Err("sold"),
                _ => just(ShowtimeChange::AreaSize(id, new)),
            };
            let facts = [current, new]
                .map(|it| vec![("capacity", Fact::Number(it.capacity)), ("held", Fact::Number(it.kept_back))]);
            self.add_item(Setting::Area, &area.name, facts, planned);
        }
    }
}
