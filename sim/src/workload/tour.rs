//! Tour workload. A few buyers with shared codes and addresses compete for the few seats of three dates, in a presale and a
//! general sale. Some pay late, when the next round has opened. One date is added during the sale, and one is cancelled.
//! In half of the runs, the presale is a ballot with a slow relay. The dates restrict their passes.

use super::cancellation::refund_order;
use super::closing::{due, order};
use super::setup::prices;
use super::shop::UnsettledTour;
use super::{Client, SaleCatalogue, Shop, Stage};
use crate::clock::EPOCH;
use crate::dice::Dice;
use crate::plan::FirstRound;
use crate::venue::layout;
use futures::future::join_all;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;
use vestibule_engine::{
    ActivateShowtime, AddressKey, Admission, ApplyChanges, CancelShowtime, ChangeTour, ClaimAdmission, CreateShowtime,
    CreateTour, CreateVenue, Credentials, DirectoryCommand, Gate, GetReachable, GetTicket, HoldSeats, IdentityCommand,
    InvitationResult, LanguageCode, LineId, Method, Millis, NewRound, OpenQueue, Outcome, PassHolder, PassTerms,
    PaymentId, PaymentOutcome, PlaceNamedOrder, PlaceOrder, Planned, RecordPayment, RecordRefund, Sale, SaleAudience,
    ScheduleInTour, ScheduleOverlapping, ScheduleShowtime, SeatChoice, SeatId, SeatMap, ShardCommand, ShowtimeChange,
    ShowtimeId, TicketId, TicketNumber, TicketState, Timestamp, TourChange, TourId, TourLimit, TourTarget,
    TransferPass, TransferPolicy, UserId, VenueId,
};

/// The percentage of runs with staff that have a tour.
const SHARE: u64 = 40;
/// The start of a range of user ids that no other client uses.
const FIRST_BUYER: u128 = 920_000;
const BUYERS: u128 = 7;
/// Fewer than there are buyers, so that some share one.
const CODES: u128 = 5;
const ADDRESSES: u128 = 3;
const SEATS: u32 = 3;
const LIMIT: u32 = 2;
const BY: UserId = UserId(1);
const POLL_INTERVAL: Duration = Duration::from_millis(250);
const POLLS_MAX: usize = 30;
const BALLOT_TURN: Millis = Millis(1_200);
const HOUR: Duration = Duration::from_secs(3_600);

struct Tour {
    client: Client,
    shop: Shop,
    id: TourId,
    catalogue: Arc<SaleCatalogue>,
    venue: VenueId,
    map: Arc<SeatMap>,
    has_ballot: bool,
}

/// Sells one tour in some runs.
pub(crate) async fn sell_tour(client: Client, shop: Shop, mut dice: Dice) {
    settle_all(&client, &shop, &mut dice).await;
    if shop.tour.is_none() && !dice.percent(SHARE) {
        return;
    }
    while shop.stage() < Stage::Still {
        sleep(dice.millis(500..=3_000)).await;
        let (Some(catalogue), true) = (shop.catalogue(), shop.stage() < Stage::Still) else { continue };
        // The run must not end before the refunds are paid.
        let _running = shop.cancellation.try_read();
        if let Some(tour) = Tour::create(&client, &shop, catalogue, &mut dice).await {
            return tour.sell(&mut dice).await;
        }
    }
}

async fn cancel(client: &Client, showtime: ShowtimeId) {
    let cancel = ShardCommand::CancelShowtime(CancelShowtime { showtime, reason: "a storm".to_owned() });
    while client.shard(showtime.group(), cancel.clone()).await.is_none() {
        sleep(POLL_INTERVAL).await;
    }
}

/// Pays back what the tour's orders are owed: late payments that were refused, and the tickets of the cancelled date.
async fn settle_all(client: &Client, shop: &Shop, dice: &mut Dice) {
    let UnsettledTour { orders, cancelled } = shop.unsettled_tour().clone();
    let _running = shop.cancellation.try_read();
    // The gateway may have crashed before the cancellation was applied.
    if let Some(showtime) = cancelled {
        cancel(client, showtime).await;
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
    *shop.unsettled_tour() = UnsettledTour::default();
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

impl Tour {
    async fn create(client: &Client, shop: &Shop, catalogue: Arc<SaleCatalogue>, dice: &mut Dice) -> Option<Self> {
        let create = DirectoryCommand::CreateTour(CreateTour { event: catalogue.event, dedicated_until: None });
        let Outcome::TourCreated { tour: id } = client.directory(create).await?.ok()? else { return None };
        let mut map = layout(100);
        map.areas.clear();
        map.sections.truncate(1);
        map.sections[0].rows.truncate(1);
        map.sections[0].rows[0].seats.truncate(SEATS as usize);
        let map = Arc::new(map);
        let organisation = catalogue.organisation;
        let [name, city, country] = ["The Club", "Here", "There"].map(str::to_owned);
        let request = CreateVenue { by: BY, organisation, name, city, country, map: map.clone() };
        let Outcome::VenueCreated { venue, .. } =
            client.directory(DirectoryCommand::CreateVenue(request)).await?.ok()?
        else {
            return None;
        };
        let tour = Self {
            client: client.clone(),
            shop: shop.clone(),
            id,
            catalogue,
            venue,
            map,
            has_ballot: shop.tour.map_or_else(|| dice.percent(50), |first| first == FirstRound::Ballot),
        };
        let mut presale = round(Method::Draw, SaleAudience::Invited, dice);
        if tour.has_ballot {
            presale.gate.admits = SaleAudience::Confirmed;
            presale.ballot_turn = Some(BALLOT_TURN);
        }
        tour.change(TourChange::Create(
            organisation,
            TourLimit { seats_max: Some(LIMIT), counts_addresses: true },
            vec![presale],
        ))
        .await?;
        Some(tour)
    }

    async fn send(&self, command: ShardCommand) -> Option<Outcome> {
        self.client.shard(self.id.group(), command).await?.ok()
    }

    async fn change(&self, change: TourChange) -> Option<Outcome> {
        self.send(ShardCommand::ChangeTour(Box::new(ChangeTour { tour: self.id, change }))).await
    }

    async fn add_date(&self, day: u32) -> Option<ShowtimeId> {
        let starts_at = Timestamp((EPOCH + 24 * HOUR * (400 + day)).as_millis() as u64);
        let sale = sale(Method::Fifo);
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
            0 => PassTerms { transfers: TransferPolicy::Never, code_hours: None, checks_names: true },
            _ => PassTerms { transfers: TransferPolicy::FromHours(1), code_hours: Some(1), checks_names: false },
        };
        let start = ShowtimeChange::Start(starts_at, 1);
        self.apply(showtime, vec![ShowtimeChange::PassTerms(terms), start, ShowtimeChange::JoinTour]).await?;
        Some(showtime)
    }

    async fn apply(&self, showtime: ShowtimeId, changes: Vec<ShowtimeChange>) -> Option<Outcome> {
        self.send(ShardCommand::ApplyChanges(ApplyChanges::new(showtime, ApplyChanges::NO_JOB, changes))).await
    }

    /// Reports the ballot's invitations as sent, as a relay would. Some take longer than a turn.
    async fn send_invitations(&self, mut dice: Dice) {
        let showtime = self.id.first_round();
        for _ in 0..if self.has_ballot { 2 * CODES } else { 0 } {
            let delay = if dice.percent(30) { 700..=1_600 } else { 50..=300 };
            sleep(dice.millis(delay)).await;
            let query = GetReachable { showtime, from: 1, to: u64::MAX };
            if let Some(unsent) = self.client.query(query, true).await
                && let Some(&number) = unsent.tickets.first()
            {
                self.change(TourChange::NoteInvitation(
                    TicketId { queue: showtime.own_queue(), number },
                    InvitationResult::Sent,
                ))
                .await;
            }
        }
    }

    async fn sell(&self, dice: &mut Dice) {
        let first = self.add_date(0).await;
        let second = self.add_date(1).await;
        let presale = self.id.first_round();
        self.send(ShardCommand::Identity(Box::new(IdentityCommand::AddCodes(presale, (0..CODES).collect())))).await;
        self.change(TourChange::AddRound(round(Method::Draw, SaleAudience::Anybody, dice))).await;

        let buyers: Vec<_> = (0..BUYERS).map(|number| self.buy(number, Dice::new(dice.number(), "fan"))).collect();
        let first_round = if self.has_ballot { 2_000..=4_500 } else { 500..=1_500 };
        let pauses = [400..=700, first_round, 300..=1_500, 1_000..=2_500].map(|range| dice.millis(range));
        let relay = self.send_invitations(Dice::new(dice.number(), "relay"));
        let organise = async {
            sleep(pauses[0]).await;
            self.send(ShardCommand::OpenQueue(OpenQueue { showtime: presale })).await;
            sleep(pauses[1]).await;
            self.send(ShardCommand::OpenQueue(OpenQueue { showtime: self.id.round(1) })).await;
            sleep(pauses[2]).await;
            self.add_date(2).await;
            if let Some(second) = second {
                // The date is brought forward, so that its codes appear and its transfers begin. The version must
                // exceed that of the directory, whose start a relay may have stored meanwhile.
                let start = ShowtimeChange::Start(Timestamp((EPOCH + HOUR).as_millis() as u64), 100);
                self.apply(second, vec![start]).await;
            }
            sleep(pauses[3]).await;
            if let Some(first) = first {
                self.shop.unsettled_tour().cancelled = Some(first);
                cancel(&self.client, first).await;
            }
        };
        futures::join!(join_all(buyers), organise, relay);
        settle_all(&self.client, &self.shop, dice).await;
    }

    /// Joins both rounds, and shops in each turn.
    async fn buy(&self, number: u128, mut dice: Dice) {
        let user = UserId(FIRST_BUYER + number);
        let email = format!("fan{}@example.org", number % ADDRESSES);
        let turns = [0, 1].map(|index| {
            let mut dice = Dice::new(dice.number(), "turn");
            let code = (index == 0).then_some(number % CODES);
            let email = &email;
            async move {
                sleep(dice.millis(0..=600)).await;
                let is_absent = self.has_ballot && index == 0 && dice.percent(40);
                let Some(ticket) = self.wait_for_turn(self.id.round(index), user, code, is_absent).await else {
                    return;
                };
                let purchases = [0..=300, 200..=1_900].map(|delay| {
                    self.purchase(user, ticket, email, dice.millis(delay), Dice::new(dice.number(), "purchase"))
                });
                join_all(purchases).await;
            }
        });
        join_all(turns).await;
    }

    async fn wait_for_turn(
        &self,
        showtime: ShowtimeId,
        user: UserId,
        code: Option<u128>,
        is_absent: bool,
    ) -> Option<TicketNumber> {
        let credentials = match self.has_ballot {
            true => Credentials { address: code.map(AddressKey), ..Credentials::default() },
            false => Credentials { code, ..Credentials::default() },
        };
        let join =
            ShardCommand::Identity(Box::new(IdentityCommand::Qualify { showtime, user, credentials, joins: true }));
        let Outcome::Queued { ticket, .. } = self.send(join.clone()).await? else {
            return None;
        };
        let number = ticket.number;
        for _ in 0..POLLS_MAX {
            sleep(POLL_INTERVAL).await;
            let Some(Some(ticket)) = self.client.query(GetTicket { showtime, number }, true).await else { continue };
            match ticket.state {
                TicketState::Prequeue | TicketState::Waiting => {}
                TicketState::Called if is_absent => {}
                // A winner who has missed their turn tries to enter again.
                TicketState::Expired if is_absent => return self.send(join).await.and(None),
                TicketState::Called => {
                    let claim = ClaimAdmission { showtime, user, ticket: number };
                    return self.send(ShardCommand::ClaimAdmission(claim)).await.map(|_| number);
                }
                _ => return None,
            }
        }
        None
    }

    /// Holds seats on a random date, orders them, and pays at once, too late or never.
    async fn purchase(
        &self,
        user: UserId,
        ticket: TicketNumber,
        email: &str,
        delay: Duration,
        mut dice: Dice,
    ) -> Option<Outcome> {
        sleep(delay).await;
        let showtime = self.id.date(dice.within(0..=2) as u16);
        let first = dice.within(0..=u64::from(SEATS) - 1) as u32;
        let seats = (first..SEATS).take(dice.within(1..=2) as usize).map(SeatId).collect();
        let hold = HoldSeats { showtime, user, ticket: Some(ticket), channel: None, choice: SeatChoice::Named(seats) };
        let Outcome::Held { hold } = self.send(ShardCommand::HoldSeats(hold)).await? else { return None };
        let place = PlaceOrder { hold: hold.hold, user, email: email.to_owned() };
        let place = match dice.percent(85) {
            true => ShardCommand::PlaceNamedOrder(PlaceNamedOrder { order: place, name: "Ann".to_owned() }),
            false => ShardCommand::PlaceOrder(place),
        };
        let Outcome::Ordered { order } = self.send(place).await? else { return None };
        self.shop.unsettled_tour().orders.push(order.order);
        match dice.within(0..=9) {
            0 => return None,
            1..=5 => sleep(dice.millis(1_500..=4_000)).await,
            _ => {}
        }
        let payment = PaymentId(dice.number());
        let paid =
            RecordPayment { order: order.order, payment, outcome: PaymentOutcome::Succeeded, amount: order.total };
        self.send(ShardCommand::RecordPayment(paid)).await;
        let gift = TransferPass {
            order: order.order,
            line_id: LineId::seat(SeatId(first)),
            from: PassHolder::Buyer,
            email: "friend@example.org".to_owned(),
            language: LanguageCode::USUAL,
        };
        self.send(ShardCommand::TransferPass(gift)).await
    }
}
