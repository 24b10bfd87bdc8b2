//! The command that patches settings. It has weight 0, because `random/settings.rs` runs it.

use super::*;

fn command(showtime: ShowtimeId, change: SettingsChange) -> ShardCommand {
    ShardCommand::ChangeSettings(Box::new(ChangeSettings { showtime, change }))
}

/// Parses `perbuyer=2 message=Hello if perbuyer=6`. The values after `if` are expected.
fn parse_patch<V>(words: &[&str], value: fn(&str, &str) -> V) -> Patch<V> {
    let mut parts = words.split(|word| *word == "if").map(|part| {
        let pairs = part.iter().map(|word| word.split_once('=').unwrap());
        pairs.map(|(name, text)| value(name, text)).collect()
    });
    Patch { values: parts.next().unwrap(), expected: parts.next().unwrap_or_default() }
}

fn optional_time(text: &str) -> Option<Timestamp> {
    (text != "never").then(|| Timestamp(parse_time(text)))
}

/// Parses `10s,20s`. Each phase raises the front's price by one, and opens the sale to everybody.
fn parse_phases(text: &str) -> Vec<SalePhase> {
    let phase = |(at, number): (&str, i64)| SalePhase {
        name: format!("From {at}"),
        starts_at: Timestamp(parse_time(at)),
        gate: Some(Gate::default()),
        prices: [(CategoryId(0), 5_000 + number)].into(),
        ..SalePhase::default()
    };
    text.split(',').zip(1..).map(phase).collect()
}

fn setting(name: &str, text: &str) -> SettingValue {
    let number = || text.parse::<u32>().unwrap();
    match name {
        "front" => SettingValue::Price(CategoryId(0), eur(number().into())),
        "back" => SettingValue::Price(CategoryId(1), eur(number().into())),
        "balcony" => SettingValue::Price(CategoryId(9), eur(number().into())),
        "floor" => SettingValue::AreaCapacity(AreaId(0), number()),
        "addresses" => SettingValue::CountsAddresses(text == "yes"),
        "message" => SettingValue::Message((text != "none").then(|| text.to_owned())),
        "invited" => SettingValue::Admits(if text == "yes" { SaleAudience::Invited } else { SaleAudience::Anybody }),
        "phase" => SettingValue::PhaseName(text.to_owned()),
        "phases" => SettingValue::Phases(parse_phases(text)),
        "days" => SettingValue::TransferDays(Some(number())),
        "tax" => SettingValue::TaxRate(Some(TaxRate(number()))),
        _ => SettingValue::of_sale_patch(&patch(&[&format!("{name}={text}")])).remove(0),
    }
}

fn round_value(name: &str, text: &str) -> RoundValue {
    match name {
        "name" => RoundValue::Name(text.to_owned()),
        "limit" => RoundValue::TourSeatsMax(Some(text.parse().unwrap())),
        "turn" => RoundValue::BallotTurn(Some(Millis(parse_time(text)))),
        "addresses" => RoundValue::TourCountsAddresses(text == "yes"),
        "review" => RoundValue::TourHasReview(text == "yes"),
        _ => panic!("no such setting: {name}"),
    }
}

fn promo_value(name: &str, text: &str) -> PromoValue {
    match name {
        "percent" => PromoValue::Effect(PromoEffect::Percent(text.parse().unwrap())),
        "uses" => PromoValue::UsesMax(Some(text.parse().unwrap())),
        "until" => PromoValue::Until(optional_time(text)),
        "tickets" => PromoValue::TicketsMax(Some(text.parse().unwrap())),
        _ => panic!("no such setting: {name}"),
    }
}

fn ten_percent() -> PromoSettings {
    let effect = PromoEffect::Percent(10);
    PromoSettings { effect, uses_max: None, until: None, tickets_max: None, excluded_types: Default::default() }
}

fn parse(showtime: ShowtimeId, words: &[&str]) -> ShardCommand {
    let change = match words {
        ["round", rest @ ..] => SettingsChange::Round(parse_patch(rest, round_value)),
        ["promo", code, rest @ ..] => SettingsChange::PromoCode((*code).to_owned(), parse_patch(rest, promo_value)),
        ["end", code] => SettingsChange::EndPromoCode((*code).to_owned()),
        ["add", code, rest @ ..] => {
            let settings = parse_patch(rest, promo_value).apply(&ten_percent()).unwrap();
            SettingsChange::CreatePromoCode((*code).to_owned(), settings)
        }
        _ => SettingsChange::Showtime(parse_patch(words, setting)),
    };
    command(showtime, change)
}

/// A value of one field, or the values of a few that belong together. Some are invalid.
fn random_settings(dice: &mut SeededRng, model: &Model, id: ShowtimeId, now: &ShowtimeSettings) -> Vec<SettingValue> {
    use SettingValue::*;
    let soon = model.now + Millis(dice.below(30_000));
    let time = dice.pick(&[None, Some(soon), Some(soon)]);
    let flag = dice.one_in(2);
    let index = dice.pick(&[0, 0, 0, 1, 1, 2, 9]);
    let value = match dice.below(24) {
        0..3 => return SettingValue::of_sale_patch(&any::patch(dice, model.now)),
        3 => CountsAddresses(flag),
        4 => AccessibleHours(dice.pick(&[None, Some(2), Some(2), Some(9_999)])),
        5 | 6 => Price(CategoryId(index), eur(dice.pick(&[0, 1_000, 4_000, 4_000, -1]))),
        7 => AreaCapacity(AreaId(index), dice.below(12) as u32),
        8 => AreaBlock(AreaId(index), dice.below(6) as u32),
        9 => Admits(dice.pick(&[SaleAudience::Anybody, SaleAudience::Provider(String::new()), now.admits.clone()])),
        10 => SharedCode(
            dice.pick(&[None, Some("FANS"), Some("CLUB"), Some("")])
                .map(|text| CodeText { text: text.to_owned(), fingerprint: text.bytes().map(Fingerprint::from).sum() }),
        ),
        11 => SharedCodeOrdersMax(dice.pick(&[None, Some(0), Some(2)])),
        12 => Message(dice.pick(&[None, Some(4), Some(9), Some(501)]).map(text_of_len)),
        13 => return vec![TransfersUntil(time), TransferDays(dice.pick(&[None, Some(0), Some(1), Some(3)]))],
        14 => dice.pick(&[ReturnsUntil(time), ReturnsNeedWaitlist(flag)]),
        15 => OfferTtl(dice.pick(&[None, Some(Millis(60_000)), Some(Millis(1 << 40))])),
        16 => IsWaitlistOpen(flag),
        17 => {
            let terms = tours::random_pass_terms(dice);
            return vec![PassTransfers(terms.transfers), CodeHours(terms.code_hours)];
        }
        18 => TaxRate(dice.pick(&[None, Some(0), Some(7_000), Some(100_001)]).map(crate::TaxRate)),
        19 => dice.pick(&[ExemptionNote as fn(_) -> _, PhaseName])(any::name(dice)),
        _ => match jobs::random_option(dice, model, id) {
            Some(ShowtimeChange::Phases(_, phases)) => Phases(phases),
            Some(ShowtimeChange::EntryWindows(windows)) => Windows(windows),
            Some(ShowtimeChange::TypeSettings(_, types)) => Types(types),
            _ => Types(now.types.iter().take(dice.pick(&[1, 9, 9])).cloned().rev().collect()),
        },
    };
    vec![value]
}

/// A patch that expects nothing, or what is stored, or other values.
fn random_patch<R: Patchable>(
    dice: &mut SeededRng,
    record: &R,
    values: impl Fn(&mut SeededRng) -> Vec<R::Value>,
) -> Patch<R::Value> {
    let patch = Patch::new((0..dice.pick(&[1, 1, 2, 4])).flat_map(|_| values(dice)));
    match dice.below(6) {
        0 | 1 => patch.unless_changed_since(record),
        2 => Patch { expected: values(dice), ..patch },
        _ => patch,
    }
}

fn random_round_value(dice: &mut SeededRng) -> Vec<RoundValue> {
    vec![match dice.below(5) {
        4 => RoundValue::Cap(dice.pick(&[None, Some(RoundCap::Percent(0)), Some(RoundCap::Tickets(9))])),
        0 => RoundValue::Name(any::name(dice)),
        1 => RoundValue::BallotTurn(dice.pick(&[None, Some(0), Some(2_000), Some(20_000)]).map(Millis)),
        2 => RoundValue::TourSeatsMax(dice.pick(&[None, Some(0), Some(2), Some(7)])),
        _ => RoundValue::TourCountsAddresses(dice.one_in(2)),
    }]
}

fn random_promo_value(dice: &mut SeededRng, now: Timestamp) -> Vec<PromoValue> {
    vec![match dice.below(5) {
        0 => PromoValue::Effect(PromoEffect::Percent(dice.pick(&[0, 10, 10, 50]))),
        1 => PromoValue::UsesMax(dice.pick(&[None, Some(0), Some(1), Some(5)])),
        2 => PromoValue::Until(dice.pick(&[None, Some(now), Some(now + Millis(9_000))])),
        3 => PromoValue::TicketsMax(dice.pick(&[None, Some(0), Some(2), Some(2)])),
        _ => PromoValue::ExcludedTypes([TicketTypeId(dice.pick(&[0, 1, 9]))].into()),
    }]
}

fn random_change(dice: &mut SeededRng, model: &Model, id: ShowtimeId) -> SettingsChange {
    if !model.shows.contains_key(&id) {
        return SettingsChange::Showtime(Patch::new([]));
    }
    let view = model.settings_view(id);
    let code = dice.pick(&["ONE", "ONE", "TWO", "two"]).to_owned();
    let promo_value = |dice: &mut SeededRng| random_promo_value(dice, model.now);
    match (view.round, dice.below(12)) {
        (Some(round), 0..6) => SettingsChange::Round(random_patch(dice, &round, random_round_value)),
        (_, 0) if dice.one_in(4) => SettingsChange::Round(Patch::new([])),
        (_, 1 | 2) => SettingsChange::PromoCode(code, random_patch(dice, &ten_percent(), promo_value)),
        (_, 3) => SettingsChange::EndPromoCode(code),
        (_, 4) => SettingsChange::CreatePromoCode(code, Patch::new(promo_value(dice)).apply(&ten_percent()).unwrap()),
        _ => {
            let values = |dice: &mut SeededRng| random_settings(dice, model, id, &view.settings);
            SettingsChange::Showtime(random_patch(dice, &view.settings, values))
        }
    }
}

pub(super) fn entries() -> Vec<Entry> {
    let samples = [
        parse(SHOWTIME, &["front=4000", "floor=9", "message=Hello", "perbuyer=7", "if", "front=5000"]),
        parse(tours::TOUR.first_round(), &["round", "name=Presale", "limit=3", "addresses=yes"]),
        parse(SHOWTIME, &["add", "NEW", "uses=3", "until=9s", "tickets=2"]),
        parse(SHOWTIME, &["promo", "NEW", "percent=20", "if", "uses=3"]),
        parse(SHOWTIME, &["end", "NEW"]),
    ];
    fn add(args: &mut ChangeSettings, words: &[&str]) {
        let SettingsChange::Showtime(patch) = &mut args.change else { unreachable!("another change") };
        let more = parse_patch(words, setting);
        patch.values.extend(more.values);
        patch.expected.extend(more.expected);
    }
    vec![Entry {
        verb: "settings",
        read: |Line { words, showtime, .. }| parse(showtime, words),
        samples: (10_700..).zip(samples).collect(),
        valid_cases: vec![
            (parse(SHOWTIME, &["front=4000", "message=Hello", "if", "perbuyer=6"]), no_setup),
            (parse(SHOWTIME, &["add", "TEN"]), no_setup),
        ],
        refusal_cases: |command| {
            let mut rows = vec![row!(ChangeSettings, "NoSuchShowtime", |args| args.showtime = unknown_showtime())];
            let ShardCommand::ChangeSettings(args) = command else { unreachable!("another command") };
            if let SettingsChange::CreatePromoCode(..) = args.change {
                rows.push(row!(ChangeSettings, "AlreadyExists", "5s org promo TEN 50%", |_ask| {}));
                return rows;
            }
            rows.extend([
                dependent(row!(ChangeSettings, "OutOfBounds", |args| add(args, &["balcony=1"]))),
                row!(ChangeSettings, "EditConflict", "5s org update perbuyer=7", |_ask| {}),
                row!(ChangeSettings, "ShowtimeCanceled", "5s org calloff Storm", |_ask| {}),
                // The prices come first, and the ticket types after them.
                exclusive_with(
                    row!(ChangeSettings, "InUse", "5s org types v0 A:1,1,1", |args| {
                        let SettingsChange::Showtime(patch) = &mut args.change else { unreachable!("another change") };
                        patch.values.push(SettingValue::Types(Vec::new()));
                    }),
                    &["ShowtimeCanceled", "AtCapacity"],
                ),
                exclusive_with(
                    row!(ChangeSettings, "AtCapacity", "5s org repeat 100 prices {} - -", |_ask| {}),
                    &["ShowtimeCanceled"],
                ),
            ]);
            rows
        },
        weight: 0,
        may_have_effect: |_, _| true,
        generate: |dice, model, of| {
            if dice.one_in(25) {
                let known = Vec::from_iter(model.shows.keys().copied().chain([unknown_showtime()]));
                let sales = (0..dice.pick(&[1, 1, 1, 2, 8])).map(|_| dice.pick(&known)).collect();
                let changes = vec![ShowtimeChange::FormerSales(sales)];
                return ShardCommand::ApplyChanges(ApplyChanges::new(of.showtime, ApplyChanges::NO_JOB, changes));
            }
            command(of.showtime, random_change(dice, model, of.showtime))
        },
    }]
}
