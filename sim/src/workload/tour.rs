//! Tour workload. Staff sell the few seats of three dates, in a presale and a general sale, to the buyers in [`fans`]. One
//! date is added during the sale, and one is cancelled. The rounds may have caps, which change. In half of the runs, the
//! presale is a ballot with a slow relay, whose invitations may outlast it. The dates restrict their passes.
//!
//! Those buyers rarely ask for a seat that is promised to a winner, so some runs add a small ballot in which one does.
//! Other runs add a tour with a [`tout`].

mod cast;
mod fans;
mod staff;
mod tout;

pub(crate) use tout::sell_tours_with_tout;

use super::cancellation::refund_order;
use super::closing::{due, order};
use super::setup::{create_club, prices};
use super::shop::{TourKind, UnsettledTour};
use super::{Client, SaleCatalogue, Shop, Stage};
use crate::clock::EPOCH;
use crate::dice::Dice;
use crate::plan::FirstRound;
use crate::venue::club;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::time::sleep;
use vestibule_engine::{
    ActivateShowtime, Admission, ApplyChanges, CancelShowtime, CappedRound, ChangeTour, CreateShowtime, CreateTour,
    DirectoryCommand, EntrantGroup, EntrantMessage, ExclusionStage, Gate, GetExclusions, GetReachable, IdentityCommand,
    InvitationResult, Method, Millis, NewRound, OpenQueue, Outcome, PassTerms, PaymentId, PaymentOutcome, Planned,
    RecordRefund, RoundCap, Sale, SaleAudience, ScheduleInTour, ScheduleOverlapping, ScheduleShowtime, SeatMap,
    ShardCommand, ShowtimeChange, ShowtimeId, TicketId, Timestamp, TourChange, TourId, TourLimit, TourTarget,
    TransferPolicy, UserId, VenueId, WaitlistTerms,
};

/// The percentage of runs with staff that have a tour.
const SHARE: u64 = 40;
/// Fewer than there are buyers, so that some share one.
const CODES: u128 = 5;
const LIMIT: u32 = 2;
const BY: UserId = UserId(1);
const POLL_INTERVAL: Duration = Duration::from_millis(250);
const BALLOT_TURN: Millis = Millis(1_200);
const HOUR: Duration = Duration::from_secs(3_600);
/// How often a healthy cluster may answer that an exclusion has not ended. That is many times the longest delay.
const EXCLUSION_POLLS_MAX: usize = 80;

struct Tour {
    client: Client,
    shop: Shop,
    id: TourId,
    catalogue: Arc<SaleCatalogue>,
    venue: VenueId,
    map: Arc<SeatMap>,
    has_ballot: bool,
    kind: TourKind,
    /// Tells the buyers to stop waiting.
    is_over: AtomicBool,
}

/// Sells one tour in some runs. A scenario that asks for tours gets one after another.
pub(crate) async fn sell_tour(client: Client, shop: Shop, mut dice: Dice) {
    settle_all(&client, &shop, TourKind::Usual, &mut dice).await;
    if shop.tour.is_some() || dice.percent(SHARE) {
        sell_usual_tours(&client, &shop, &mut dice).await;
    }
    while shop.has_small_ballot && shop.stage() < Stage::Closing {
        sleep(dice.millis(500..=3_000)).await;
        let (Some(catalogue), true) = (shop.catalogue(), shop.stage() < Stage::Still) else { continue };
        let _running = shop.cancellation.try_read();
        let first_round = Some(FirstRound::Ballot);
        if let Some(tour) = Tour::create(&client, &shop, catalogue, TourKind::Usual, first_round, &mut dice).await {
            return tour.sell_small_ballot(&mut dice).await;
        }
    }
}

async fn sell_usual_tours(client: &Client, shop: &Shop, dice: &mut Dice) {
    while shop.stage() < Stage::Still {
        sleep(dice.millis(500..=3_000)).await;
        let (Some(catalogue), true) = (shop.catalogue(), shop.stage() < Stage::Still) else { continue };
        // The run must not end before the refunds are paid.
        let _running = shop.cancellation.try_read();
        if let Some(tour) = Tour::create(client, shop, catalogue, TourKind::Usual, shop.tour, dice).await {
            tour.sell(dice).await;
            if shop.tour.is_none() {
                return;
            }
        }
    }
}

async fn cancel(client: &Client, showtime: ShowtimeId) {
    let cancel = ShardCommand::CancelShowtime(CancelShowtime { showtime, reason: "a storm".to_owned() });
    while client.shard(showtime.group(), cancel.clone()).await.is_none() {
        sleep(POLL_INTERVAL).await;
    }
}

/// Waits until a tour's exclusions have ended. If one never does, the checker `exclusions` reports it.
async fn await_exclusions(client: &Client, shop: &Shop, tour: TourId) {
    let mut polls_left = EXCLUSION_POLLS_MAX;
    while polls_left > 0 {
        if let Some(exclusions) = client.query(GetExclusions(tour), true).await {
            if exclusions.iter().all(|it| matches!(it.stage, ExclusionStage::Finished | ExclusionStage::Undone)) {
                return;
            }
            polls_left -= usize::from(shop.stage() >= Stage::Closing);
        }
        sleep(POLL_INTERVAL).await;
    }
}

/// Pays back what the tour's orders are owed: payments that were refused, and the tickets of excluded buyers and of the
/// cancelled date.
async fn settle_all(client: &Client, shop: &Shop, kind: TourKind, dice: &mut Dice) {
    let UnsettledTour { orders, cancelled, reviewed } = shop.unsettled_tour(kind).clone();
    let _running = shop.cancellation.try_read();
    // The gateway may have crashed before the cancellation was applied.
    if let Some(showtime) = cancelled {
        cancel(client, showtime).await;
    }
    if let Some(tour) = reviewed {
        await_exclusions(client, shop, tour).await;
    }
    for id in orders {
        while let Some(found) = order(client, id).await {
            if Some(found.showtime) == cancelled {
                refund_order(client, id, dice).await;
                break;
            }
            let Some(&amount) = due(&found).first() else { break };
            let refund = PaymentId(dice.number());
            let refund = RecordRefund { order: id, refund, outcome: PaymentOutcome::Succeeded, amount };
            client.shard(id.group(), ShardCommand::RecordRefund(refund)).await;
        }
    }
    *shop.unsettled_tour(kind) = UnsettledTour::default();
}

fn sale(method: Method) -> Sale {
    Sale {
        method,
        admission: Admission {
            rate_per_minute: 600,
            active_max: 4,
            claim_ttl: Millis(1_000),
            session_ttl: Millis(2_000),
        },
        hold_ttl: Millis(1_500),
        payment_ttl: Millis(1_000),
        ..Sale::default()
    }
}

fn round(method: Method, admits: SaleAudience, dice: &mut Dice) -> NewRound {
    let mut secret = [0; 32];
    secret[..16].copy_from_slice(&dice.wide().to_le_bytes());
    NewRound::new(String::new(), sale(method), Gate { admits, needs_work: false }, secret)
}

/// A cap, in this percentage of cases.
fn cap(percent: u64, dice: &mut Dice) -> Option<RoundCap> {
    let tickets = RoundCap::Tickets(dice.within(1..=4) as u32);
    let share = RoundCap::Percent(dice.within(34..=90) as u8);
    dice.percent(percent).then(|| *dice.pick(&[tickets, share]))
}

impl Tour {
    /// Creates a tour with its first round. Without `first_round`, chance decides its kind.
    async fn create(
        client: &Client,
        shop: &Shop,
        catalogue: Arc<SaleCatalogue>,
        kind: TourKind,
        first_round: Option<FirstRound>,
        dice: &mut Dice,
    ) -> Option<Self> {
        let create = DirectoryCommand::CreateTour(CreateTour { event: catalogue.event, dedicated_until: None });
        let Outcome::TourCreated { tour: id } = client.directory(create).await?.ok()? else { return None };
        let map = Arc::new(club());
        let organisation = catalogue.organisation;
        let venue = create_club(client, organisation, map.clone()).await?;
        let tour = Self {
            client: client.clone(),
            shop: shop.clone(),
            id,
            catalogue,
            venue,
            map,
            has_ballot: first_round.map_or_else(|| dice.percent(50), |first| first == FirstRound::Ballot),
            kind,
            is_over: AtomicBool::new(false),
        };
        let mut presale = round(Method::Draw, SaleAudience::Invited, dice);
        if tour.has_ballot {
            presale.gate.admits = SaleAudience::Confirmed;
            presale.ballot_turn = Some(BALLOT_TURN);
        }
        let limit = TourLimit { seats_max: Some(LIMIT), counts_addresses: true };
        tour.add_round(presale, cap(50, dice), |round| TourChange::create(organisation, limit, vec![round])).await?;
        Some(tour)
    }

    fn is_over(&self) -> bool {
        self.is_over.load(Ordering::SeqCst)
    }

    async fn send(&self, command: ShardCommand) -> Option<Outcome> {
        self.client.shard(self.id.group(), command).await?.ok()
    }

    async fn change(&self, change: TourChange) -> Option<Outcome> {
        self.send(ShardCommand::ChangeTour(Box::new(ChangeTour { tour: self.id, change }))).await
    }

    /// Sends the change that creates a round. Before a rolling upgrade has finished, a cap is refused and left out.
    async fn add_round(
        &self,
        round: NewRound,
        cap: Option<RoundCap>,
        to_change: impl Fn(CappedRound) -> TourChange,
    ) -> Option<Outcome> {
        let change = to_change(CappedRound { round: round.clone(), cap });
        let command = ShardCommand::ChangeTour(Box::new(ChangeTour { tour: self.id, change }));
        match self.client.shard(self.id.group(), command).await? {
            Err(_) if cap.is_some() => self.change(to_change(CappedRound { round, cap: None })).await,
            result => result.ok(),
        }
    }

    async fn add_date(&self, day: u32) -> Option<ShowtimeId> {
        let starts_at = Timestamp((EPOCH + 24 * HOUR * (400 + day)).as_millis() as u64);
        let sale = Sale { waitlist: true, ..sale(Method::Fifo) };
        let schedule = ScheduleShowtime {
            by: BY,
            event: self.catalogue.event,
            venue: self.venue,
            seat_map_version: None,
            starts_at,
            prices: prices(&self.map),
            sale: sale.clone(),
            draw_secret: [0; 32],
        };
        let overlapping = ScheduleOverlapping {
            beside: Vec::new(),
            replaced: Vec::new(),
            names_all: false,
            original: None,
            hours: None,
            is_hot: false,
            planned: Planned::Showtime(schedule),
        };
        let request = ScheduleInTour { tour: TourTarget::Existing(self.id), schedule: overlapping };
        let scheduled = self.client.directory(DirectoryCommand::ScheduleInTour(Box::new(request))).await?.ok()?;
        let Outcome::ShowtimeStored { showtime: record } = scheduled else { return None };
        let showtime = record.showtime;
        let organisation = record.organisation;
        let seat_map = self.map.clone();
        let create =
            CreateShowtime { showtime, organisation, seat_map, prices: record.prices, sale, draw_secret: [0; 32] };
        self.send(ShardCommand::CreateShowtime(create)).await?;
        self.client
            .directory(DirectoryCommand::ActivateShowtime(ActivateShowtime { showtime, expected_version: None }))
            .await;
        let terms = match day {
            _ if self.kind == TourKind::WithTout => PassTerms::default(),
            0 => PassTerms { transfers: TransferPolicy::Never, code_hours: None, checks_names: true },
            _ => PassTerms { transfers: TransferPolicy::FromHours(1), code_hours: Some(1), checks_names: false },
        };
        let changes = vec![
            ShowtimeChange::PassTerms(terms),
            ShowtimeChange::WaitlistTerms(WaitlistTerms { offer_ttl: Millis(0), is_open: true }),
            ShowtimeChange::AccessibleHours(2),
            ShowtimeChange::Start(starts_at, 1),
            ShowtimeChange::JoinTour,
        ];
        self.apply(showtime, changes).await?;
        Some(showtime)
    }

    async fn apply(&self, showtime: ShowtimeId, changes: Vec<ShowtimeChange>) -> Option<Outcome> {
        self.send(ShardCommand::ApplyChanges(ApplyChanges::new(showtime, ApplyChanges::NO_JOB, changes))).await
    }

    async fn cancel_date(&self, date: ShowtimeId) {
        self.shop.unsettled_tour(self.kind).cancelled = Some(date);
        cancel(&self.client, date).await;
    }

    /// Reports the ballot's invitations as sent, as a relay would. Some take longer than a turn.
    async fn send_invitations(&self, mut dice: Dice) {
        for _ in 0..if self.has_ballot { 2 * CODES } else { 0 } {
            let delay = if dice.percent(30) { 700..=1_600 } else { 50..=300 };
            sleep(dice.millis(delay)).await;
            self.send_next_invitation().await;
        }
    }

    /// `None` if no invitation was reported as sent.
    async fn send_next_invitation(&self) -> Option<Outcome> {
        let showtime = self.id.first_round();
        let unsent = self.client.query(GetReachable { showtime, from: 1, to: u64::MAX }, true).await?;
        let ticket = TicketId { queue: showtime.own_queue(), number: *unsent.tickets.first()? };
        self.change(TourChange::NoteInvitation(ticket, InvitationResult::Sent)).await
    }

    async fn sell(&self, dice: &mut Dice) {
        let first = self.add_date(0).await;
        let second = self.add_date(1).await;
        let presale = self.id.first_round();
        self.send(ShardCommand::Identity(Box::new(IdentityCommand::AddCodes(presale, (0..CODES).collect())))).await;
        self.add_round(round(Method::Draw, SaleAudience::Anybody, dice), cap(25, dice), TourChange::add_round).await;

        let fans = self.attract_fans(Dice::new(dice.number(), "fans"));
        let relay = self.send_invitations(Dice::new(dice.number(), "relay"));
        let planner = self.change_plans(Dice::new(dice.number(), "planner"));
        let first_round = if self.has_ballot { 800..=4_500 } else { 500..=1_500 };
        let pauses = [400..=700, first_round, 300..=3_000, 500..=2_500].map(|range| dice.millis(range));
        let organise = async {
            sleep(pauses[0]).await;
            self.send(ShardCommand::OpenQueue(OpenQueue { showtime: presale })).await;
            sleep(pauses[1]).await;
            self.send(ShardCommand::OpenQueue(OpenQueue { showtime: self.id.round(1) })).await;
            sleep(pauses[2]).await;
            self.add_date(2).await;
            if let Some(second) = second {
                // The date is brought forward, so that its codes appear, its transfers begin and its wheelchair space goes
                // on general sale. The version must exceed that of the directory, whose start a relay may have stored.
                let start = ShowtimeChange::Start(Timestamp((EPOCH + HOUR).as_millis() as u64), 100);
                self.apply(second, vec![start]).await;
            }
            sleep(pauses[3]).await;
            if let Some(first) = first {
                self.cancel_date(first).await;
            }
        };
        futures::join!(fans, organise, relay, planner);
        settle_all(&self.client, &self.shop, self.kind, dice).await;
    }

    /// Opens the general sale while the ballot's only winner waits for the invitation, with two of four seats promised.
    async fn sell_small_ballot(&self, dice: &mut Dice) {
        self.add_date(0).await;
        self.add_date(1).await;
        self.add_round(round(Method::Draw, SaleAudience::Anybody, dice), None, TourChange::add_round).await;
        let organise = async {
            for index in [0, 1] {
                sleep(Duration::from_millis(600)).await;
                self.send(ShardCommand::OpenQueue(OpenQueue { showtime: self.id.round(index) })).await;
            }
        };
        futures::join!(self.compete_with_winner(), organise);
        self.send_invitations(Dice::new(dice.number(), "relay")).await;
    }

    /// Makes the changes that only some tours have: a third round that is removed again, a message and new caps.
    async fn change_plans(&self, mut dice: Dice) {
        let mut spare = None;
        if dice.percent(20) {
            spare = self.change(TourChange::AddRound(round(Method::Fifo, SaleAudience::Anybody, &mut dice))).await;
        }
        sleep(dice.millis(0..=4_000)).await;
        if let Some(Outcome::ShowtimeCreated { showtime, .. }) = spare {
            self.change(TourChange::RemoveRound(showtime.own_queue())).await;
        }
        if self.has_ballot && dice.percent(50) {
            let group = *dice.pick(&[EntrantGroup::Everybody, EntrantGroup::Waiting, EntrantGroup::Invited]);
            let message = EntrantMessage { group, subject: "News".to_owned(), text: "We may add a date.".to_owned() };
            self.change(TourChange::WriteToEntrants(self.id.first_round().own_queue(), message)).await;
        }
        for index in [0, 1] {
            if dice.percent(30) {
                self.change(TourChange::SetCap(self.id.round(index).own_queue(), cap(60, &mut dice))).await;
            }
            sleep(dice.millis(0..=2_000)).await;
        }
    }
}
