//! The command that creates and changes tours.

use super::*;

pub(in crate::shard::tests) const TOUR: TourId = TourId::new(GROUP, 1);

pub(super) fn tour_command(tour: TourId, change: TourChange) -> ShardCommand {
    ShardCommand::ChangeTour(Box::new(ChangeTour { tour, change }))
}

pub(in crate::shard::tests) fn join_command(showtime: ShowtimeId) -> ShardCommand {
    ShardCommand::ApplyChanges(ApplyChanges::new(showtime, ApplyChanges::NO_JOB, vec![ShowtimeChange::JoinTour]))
}

/// Parses `fifo opens=10s`, with `invited` for a gate, or `ballot=100s` for a ballot.
fn parse_round(words: &[&str]) -> NewRound {
    let is_own = |word: &str| word.starts_with("limit=") || word.starts_with("ballot=");
    let settings: Vec<_> = words.iter().copied().filter(|it| it.contains('=') && !is_own(it)).collect();
    let sale = Sale { method: method(words[0]), opens_at: Some(Timestamp(0)), ..Sale::default() };
    let admits = if words.contains(&"invited") { SaleAudience::Invited } else { SaleAudience::Anybody };
    let round =
        NewRound::new(String::new(), patch(&settings).apply(&sale), Gate { admits, needs_work: false }, [9; 32]);
    match value_of(words, "ballot") {
        Some(turn) => as_ballot(round, Millis(parse_time(turn))),
        None => round,
    }
}

fn as_ballot(round: NewRound, turn: Millis) -> NewRound {
    let gate = Gate { admits: SaleAudience::Confirmed, needs_work: false };
    NewRound { gate, ballot_turn: Some(turn), ..round }
}

fn parse_limit(words: &[&str]) -> TourLimit {
    TourLimit {
        seats_max: value_of(words, "limit").map(|it| it.parse().unwrap()),
        counts_addresses: words.contains(&"addresses"),
    }
}

/// Parses `3` or `50%`.
fn parse_cap(word: &str) -> RoundCap {
    match word.strip_suffix('%') {
        Some(percent) => RoundCap::Percent(percent.parse().unwrap()),
        None => RoundCap::Tickets(word.parse().unwrap()),
    }
}

/// Sets or removes the cap of a round, which may not exist. A few caps are invalid.
pub(in crate::shard::tests) fn random_cap_change(dice: &mut SeededRng, round: u8) -> ShardCommand {
    let cap = match dice.below(8) {
        0 => None,
        1..4 => Some(RoundCap::Percent(dice.pick(&[5, 10, 20, 50, 101]))),
        _ => Some(RoundCap::Tickets(dice.pick(&[0, 2, 3, 5, 8, 12]))),
    };
    tour_command(TOUR, TourChange::SetCap(TOUR.round(round).own_queue(), cap))
}

fn random_quick_round(dice: &mut SeededRng, method: Method, opens_at: u64) -> NewRound {
    let round = random_round(dice, opens_at);
    let admission =
        Admission { rate_per_minute: 600_000, active_max: 5, claim_ttl: Millis(20_000), session_ttl: Millis(60_000) };
    NewRound { sale: Sale { method, prequeue_at: None, beacon: None, admission, ..round.sale }, ..round }
}

/// Like [`random_overlapping_rounds`], with a limit of four and rounds that call buyers quickly.
pub(in crate::shard::tests) fn random_quick_overlapping_rounds(dice: &mut SeededRng) -> ShardCommand {
    let ballot = as_ballot(random_quick_round(dice, Method::Draw, 500), Millis(600_000));
    let rounds = vec![ballot, random_quick_round(dice, Method::Fifo, 3_000)];
    let limit = TourLimit { seats_max: Some(4), counts_addresses: false };
    tour_command(TOUR, TourChange::Create(OrganisationId(1), limit, rounds))
}

/// One round that is open from the start, and calls buyers quickly.
pub(in crate::shard::tests) fn random_open_creation(dice: &mut SeededRng) -> ShardCommand {
    let round = random_quick_round(dice, Method::Fifo, 0);
    tour_command(TOUR, TourChange::Create(OrganisationId(1), random_limit(dice), vec![round]))
}

/// A draw that calls buyers quickly, and a general sale that follows it.
pub(in crate::shard::tests) fn random_drawn_creation(dice: &mut SeededRng) -> ShardCommand {
    let rounds = vec![random_quick_round(dice, Method::Draw, 3_000), random_quick_round(dice, Method::Fifo, 45_000)];
    tour_command(TOUR, TourChange::Create(OrganisationId(1), random_limit(dice), rounds))
}

/// A ballot with long turns, and a general sale that opens while they last.
pub(in crate::shard::tests) fn random_overlapping_rounds(dice: &mut SeededRng) -> ShardCommand {
    let mut ballot = as_ballot(random_round(dice, 500), Millis(dice.pick(&[20_000, 600_000])));
    ballot.sale = Sale { method: Method::Draw, prequeue_at: None, beacon: None, ..ballot.sale };
    let mut general = random_round(dice, 3_000);
    general.sale = Sale { method: Method::Fifo, prequeue_at: None, beacon: None, ..general.sale };
    let limit = TourLimit { seats_max: Some(dice.pick(&[4, 7, 12, 20])), counts_addresses: false };
    tour_command(TOUR, TourChange::Create(OrganisationId(1), limit, vec![ballot, general]))
}

fn creation() -> TourChange {
    TourChange::Create(
        OrganisationId(1),
        TourLimit { seats_max: Some(4), counts_addresses: true },
        vec![parse_round(&["fifo", "invited"])],
    )
}

fn random_round(dice: &mut SeededRng, opens_at: u64) -> NewRound {
    let method = dice.pick(&[Method::Fifo, Method::Draw]);
    let sale = any::sale(dice);
    let beacon = sale.beacon.clone().filter(|_| opens_at > 0);
    let sale = Sale { method, beacon, opens_at: Some(Timestamp(opens_at)), closes_at: None, ..sale };
    NewRound::new("Presale".into(), sale, Gate::default(), [opens_at as u8; 32])
}

/// Most have no cap.
fn random_capped_round(dice: &mut SeededRng, opens_at: u64) -> CappedRound {
    let round = random_round(dice, opens_at);
    let cap = dice.one_in(6).then(|| dice.pick(&[RoundCap::Tickets(9), RoundCap::Percent(50)]));
    CappedRound { round, cap }
}

fn random_limit(dice: &mut SeededRng) -> TourLimit {
    TourLimit { seats_max: dice.pick(&[None, Some(2), Some(4), Some(4), Some(7)]), counts_addresses: dice.one_in(2) }
}

pub(in crate::shard::tests) fn random_creation(dice: &mut SeededRng) -> ShardCommand {
    let openings = dice.pick(&[&[0][..], &[0, 15_000], &[300, 30_000], &[0, 10_000, 40_000]]);
    let rounds = openings.iter().map(|&at| random_capped_round(dice, at)).collect();
    tour_command(TOUR, TourChange::create(OrganisationId(1), random_limit(dice), rounds))
}

/// A ballot, which a general sale follows in most runs.
pub(in crate::shard::tests) fn random_ballot_creation(dice: &mut SeededRng) -> ShardCommand {
    let mut ballot = as_ballot(random_round(dice, 500), Millis(dice.pick(&[1_000, 3_001, 10_000])));
    ballot.sale = Sale { method: Method::Draw, prequeue_at: None, beacon: None, ..ballot.sale };
    let general = random_round(dice, 60_000);
    let rounds = if dice.one_in(3) { vec![ballot] } else { vec![ballot, general] };
    let limit = TourLimit { seats_max: Some(dice.pick(&[1, 2, 4, 7, 40])), counts_addresses: dice.one_in(2) };
    tour_command(TOUR, TourChange::Create(OrganisationId(1), limit, rounds))
}

/// A few are invalid.
pub(in crate::shard::tests) fn random_pass_terms(dice: &mut SeededRng) -> PassTerms {
    let transfers =
        [TransferPolicy::Always, TransferPolicy::FromHours(1), TransferPolicy::FromHours(24), TransferPolicy::Never];
    let transfers = dice.pick(&transfers);
    let checks_names = if transfers == TransferPolicy::Never { dice.one_in(2) } else { dice.one_in(30) };
    PassTerms { transfers, code_hours: dice.pick(&[None, Some(1), Some(1), Some(1), Some(24), Some(0)]), checks_names }
}

fn write_to_entrants(round: ShowtimeId, group: EntrantGroup, subject: String) -> TourChange {
    TourChange::WriteToEntrants(round.own_queue(), EntrantMessage { group, subject, text: text() })
}

fn random_ballot_change(dice: &mut SeededRng, model: &Model, round: ShowtimeId) -> TourChange {
    let number = TicketNumber(1 + dice.below(model.shows[&round].tickets.len() as u64 + 1));
    let unsent = Vec::from_iter(model.reachable(round, 0, u64::MAX).into_iter().chain([number]));
    let result = dice.pick(&[InvitationResult::Sent, InvitationResult::Sent, InvitationResult::Undeliverable]);
    match dice.below(12) {
        0 => TourChange::StopWaiting(round),
        1 => TourChange::SetBallotTurn(round, Millis(dice.pick(&[0, 2_000, 20_000]))),
        2 => {
            let group = dice.pick(&[EntrantGroup::Everybody, EntrantGroup::Waiting, EntrantGroup::Invited]);
            write_to_entrants(round, group, dice.pick(&["", "News", "News"]).into())
        }
        _ => TourChange::NoteInvitation(TicketId { queue: round.own_queue(), number: dice.pick(&unsent) }, result),
    }
}

fn valid_changes() -> Vec<(ShardCommand, Prepare)> {
    vec![
        (tour_command(TOUR, TourChange::AddRound(parse_round(&["fifo", "opens=99s"]))), |world| {
            script(world, "5s org tour create fifo");
        }),
        (tour_command(TOUR, TourChange::RemoveRound(TOUR.first_round().own_queue())), |world| {
            script(world, "5s org tour create fifo; 5s org tour round fifo opens=99s");
        }),
    ]
}

pub(super) fn entries() -> Vec<Entry> {
    let changes = [
        creation(),
        TourChange::AddRound(parse_round(&["draw", "opens=9000s"])),
        TourChange::SetLimit(TourLimit::default()),
        TourChange::RenameRound(TOUR.round(1), text()),
        TourChange::AddRound(parse_round(&["draw", "opens=9000s", "ballot=600s"])),
        TourChange::SetBallotTurn(TOUR.round(1), Millis(9)),
        TourChange::NoteInvitation(
            TicketId { queue: TOUR.round(1).own_queue(), number: TicketNumber(2) },
            InvitationResult::Sent,
        ),
        TourChange::StopWaiting(TOUR.round(1)),
        write_to_entrants(TOUR.round(1), EntrantGroup::Waiting, text()),
        TourChange::RemoveRound(TOUR.round(1).own_queue()),
        TourChange::CreateCapped(
            OrganisationId(1),
            TourLimit { seats_max: Some(4), counts_addresses: true },
            vec![CappedRound { round: parse_round(&["fifo", "invited"]), cap: Some(RoundCap::Percent(20)) }],
        ),
        TourChange::AddCappedRound(CappedRound {
            round: parse_round(&["draw", "opens=9000s"]),
            cap: Some(RoundCap::Tickets(9)),
        }),
    ];
    vec![Entry {
        verb: "tour",
        read: |Line { words, showtime, .. }| {
            let tour = showtime.tour().unwrap_or(TOUR);
            if let Some(change) = review::parse_change(words, showtime) {
                return tour_command(tour, change);
            }
            let rest = &words[1..];
            tour_command(
                tour,
                match words[0] {
                    "create" => TourChange::Create(OrganisationId(1), parse_limit(rest), vec![parse_round(rest)]),
                    "round" => TourChange::AddRound(parse_round(rest)),
                    "limit" => TourChange::SetLimit(parse_limit(rest)),
                    "rename" => TourChange::RenameRound(showtime, rest.join(" ")),
                    "sent" | "bounced" => {
                        let ticket =
                            TicketId { queue: showtime.own_queue(), number: TicketNumber(rest[0].parse().unwrap()) };
                        let result =
                            if words[0] == "sent" { InvitationResult::Sent } else { InvitationResult::Undeliverable };
                        TourChange::NoteInvitation(ticket, result)
                    }
                    "remove" => TourChange::RemoveRound(showtime.own_queue()),
                    "write" => write_to_entrants(showtime, EntrantGroup::Everybody, rest.join(" ")),
                    "cap" => TourChange::SetCap(showtime.own_queue(), rest.first().copied().map(parse_cap)),
                    "stop" => TourChange::StopWaiting(showtime),
                    _ => return join_command(showtime),
                },
            )
        },
        samples: (10_600..)
            .zip(changes.map(|change| tour_command(TOUR, change)))
            .chain([(
                10_690,
                tour_command(TOUR, TourChange::SetCap(TOUR.round(1).own_queue(), Some(RoundCap::Percent(40)))),
            )])
            .chain(review::change_samples())
            .collect(),
        valid_cases: [valid_changes(), review::valid_changes()].concat(),
        refusal_cases: |command| {
            let ShardCommand::ChangeTour(args) = command else { unreachable!("another command") };
            if let Some(rows) = review::refusal_cases(&args.change) {
                return rows;
            }
            if matches!(args.change, TourChange::RemoveRound(_)) {
                return vec![
                    row!(ChangeTour, "NoSuchShowtime", |args| args.tour = TourId::new(GROUP, 9)),
                    row!(ChangeTour, "InUse", "5s ann join on=round1", |_ask| {}),
                ];
            }
            vec![
                row!(ChangeTour, "OutOfBounds", |args| args.change = TourChange::AddRound(parse_round(&["reject"]))),
                row!(ChangeTour, "NoSuchShowtime", |args| args.tour = TourId::new(GROUP, 9)),
                row!(ChangeTour, "AtCapacity", "5s org repeat 19 tour round fifo opens=90{}s", |_ask| {}),
            ]
        },
        weight: 0,
        may_have_effect: |_, _| true,
        generate: |dice, model, of| {
            let soon = model.now.0 + dice.below(20_000);
            let tour = if dice.one_in(20) { TourId::new(GROUP, 9) } else { TOUR };
            if model.level >= 7 && dice.one_in(6) {
                let round = dice.below(3) as u8;
                return random_cap_change(dice, round);
            }
            if let Some(&round) = model.ballots.keys().next()
                && !dice.one_in(8)
            {
                if dice.one_in(25) {
                    return ShardCommand::Identity(Box::new(IdentityCommand::WithdrawEntries(of.user)));
                }
                return tour_command(tour, random_ballot_change(dice, model, round));
            }
            match dice.below(8) {
                0 => random_creation(dice),
                1 => tour_command(tour, TourChange::add_round(random_capped_round(dice, soon))),
                2 => tour_command(tour, TourChange::SetLimit(random_limit(dice))),
                3 => tour_command(tour, TourChange::RenameRound(of.showtime, any::name(dice))),
                4 => ShardCommand::CreateShowtime(CreateShowtime { showtime: tour.date(3), ..any::create(dice, 1) }),
                5 => tour_command(tour, TourChange::RemoveRound(TOUR.round(dice.below(4) as u8).own_queue())),
                6 => {
                    let taken = dice.pick(&[0, 15_000, 30_000]);
                    tour_command(tour, TourChange::AddRound(random_round(dice, taken)))
                }
                _ => join_command(TOUR.date(3)),
            }
        },
    }]
}
