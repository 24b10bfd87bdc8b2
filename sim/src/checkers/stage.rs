//! Fixtures for checker tests: one showtime on the real engine, and stubs for faulty replicas.

use super::replica::Replica;
use super::{AppliedEntry, Observation};
use crate::history::{Answer, Ask, Call, Happening};
use crate::player::Player;
use crate::venue::layout;
use crate::visits::{Event, HttpAction, Said, Visit};
use crate::workload::prices;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::Position;
use vestibule_engine::{
    AreaId, ClaimAdmission, CounterPayment, CreateShowtime, Currency, DirectoryQuery, Envelope, EventRecord, Exchange,
    ExchangeSeats, GroupId, HoldAtCounter, HoldId, HoldSeats, JoinQueue, LEVEL_MAX, Level, LineId, Method, Money,
    OpenQueue, OrderId, OrganisationId, PaymentId, PaymentOutcome, PlaceOrder, PromoCode, PromoEffect, PutPromoCode,
    RaiseLevel, RecordPayment, RequestId, Sale, SeatChoice, SeatId, SellAtCounter, Sequence, SetTaxTerms, Settlement,
    Shard, ShardAnswer, ShardCommand, ShardQuery, ShowtimeId, StateMachine, TaxRate, TaxTerms, Tender, TicketNumber,
    TicketSelection, Timestamp, UserId, codec,
};
use vestibule_raft::types::{Batch, NodeId};
use vestibule_raft::wal::{EntryBody, LogPosition};

const GROUP: GroupId = GroupId(1);

/// The price of the floor seats, numbered 0 to 8.
pub(super) const PRICE: Money = Money { amount: 2_500, currency: Currency(*b"EUR") };

/// A showtime with 60 seats and some standing areas. Each command gets its own log entry.
pub(super) struct Stage {
    /// The blank entry and the raise, which no observation reports.
    pub(super) first_entries: Vec<AppliedEntry>,
    player: Player,
    shard: Rc<RefCell<Shard>>,
    sale: Sale,
    next: u64,
    at: u64,
    last: Option<Envelope<ShardCommand>>,
}

impl Stage {
    pub(super) fn new(sale: Sale) -> Self {
        Self::start(sale, Player::default(), LEVEL_MAX)
    }

    /// The rules of an early level stand in for a faulty engine.
    pub(super) fn faulty(sale: Sale) -> Self {
        Self::start(sale, Player::without_model_for(GROUP), 2)
    }

    fn start(sale: Sale, mut player: Player, level: Level) -> Self {
        let shard = Rc::new(RefCell::new(Shard::new(GROUP)));
        let position = LogPosition { term: 1, node: 1, index: 0 };
        let first_entries = vec![AppliedEntry { node: 1, group: GROUP, position, body: EntryBody::Blank }];
        player.play(&first_entries).expect("a blank entry needs no decoding");
        let mut stage = Self { first_entries, player, shard, sale, next: 1, at: 1, last: None };
        let raised = stage.run(ShardCommand::RaiseLevel(RaiseLevel { to: level, history: 1 }));
        stage.first_entries.extend(raised.applied);
        stage
    }

    /// A showtime without a queue, so any user may hold seats.
    pub(super) fn without_queue() -> Self {
        Self::new(Sale { method: Method::Passthrough, ..Sale::default() })
    }

    /// A showtime with tax terms, in which a clerk sells two seats with the only use of a code, and then exchanges one of
    /// them for two others.
    pub(super) fn box_office() -> (Self, Observation) {
        let mut stage = Self::without_queue();
        let showtime = stage.showtime();
        let clerk = UserId(9);
        let customer = UserId::counter_customer(1);
        let hold = |seats: [u32; 2]| {
            let add = Some(SeatChoice::Named(seats.map(SeatId).to_vec()));
            ShardCommand::HoldAtCounter(Box::new(HoldAtCounter {
                showtime,
                customer,
                add,
                remove: None,
                channel: None,
            }))
        };
        let code = "SPRING".to_owned();
        let effect = PromoEffect::Amount(101);
        let promo = PromoCode { code: code.clone(), effect, uses_max: Some(1), until: None };
        let seller = "The House".to_owned();
        let address = "Here".to_owned();
        let prefix = "TH".to_owned();
        let terms = TaxTerms { seller, address, tax_id: String::new(), prefix, rate: TaxRate(19_000) };
        let sale = SellAtCounter {
            hold: HoldId::new(GROUP, 1),
            customer,
            clerk,
            selection: TicketSelection { types: Vec::new(), promo_code: Some(code) },
            expected_total: Money { amount: 2 * PRICE.amount - 101, ..PRICE },
            payment: CounterPayment::Now(Tender::Cash),
            payment_id: PaymentId(1),
            email: None,
            name: None,
        };
        let order = OrderId::new(GROUP, 1);
        let line_ids = vec![LineId::seat(SeatId(4))];
        let exchange = ExchangeSeats {
            exchange: Exchange { order, line_ids, hold: HoldId::new(GROUP, 2), customer, types: Vec::new() },
            clerk,
            expected_difference: PRICE,
            settlement: Settlement::Now(Tender::Terminal),
            payment_id: PaymentId(2),
        };
        let mut observations = vec![stage.open()];
        for command in [
            ShardCommand::PutPromoCode(PutPromoCode { showtime, promo }),
            ShardCommand::SetTaxTerms(Box::new(SetTaxTerms { showtime, terms })),
            hold([4, 5]),
            ShardCommand::SellAtCounter(Box::new(sale)),
            hold([6, 7]),
            ShardCommand::ExchangeSeats(Box::new(exchange)),
        ] {
            let observation = stage.run(command);
            observation.played[0].commands[0].reply.result.as_ref().expect("the fixture's commands succeed");
            observations.push(observation);
        }
        (stage, joined(observations))
    }

    pub(super) fn group(&self) -> GroupId {
        GROUP
    }

    pub(super) fn showtime(&self) -> ShowtimeId {
        ShowtimeId::new(GROUP, 1)
    }

    /// Sets the log time of subsequent commands.
    pub(super) fn set_time(&mut self, at: u64) {
        self.at = at;
    }

    pub(super) fn run(&mut self, command: ShardCommand) -> Observation {
        let envelope = Envelope { request: Some(RequestId(u128::from(self.next))), command };
        self.apply(envelope)
    }

    /// Retries the last command with the same request id.
    pub(super) fn repeat(&mut self) -> Observation {
        let envelope = self.last.clone().expect("a command was sent earlier");
        self.apply(envelope)
    }

    fn apply(&mut self, envelope: Envelope<ShardCommand>) -> Observation {
        let index = self.next;
        self.next += 1;
        self.last = Some(envelope.clone());
        let batch = Batch::new(Timestamp(self.at), &[codec::encode(&envelope).into()]);
        self.shard.borrow_mut().apply(Timestamp(self.at), std::slice::from_ref(&envelope));
        let position = LogPosition { term: 1, node: 1, index };
        let body = EntryBody::Batch(batch.bytes().clone());
        let applied = vec![AppliedEntry { node: 1, group: GROUP, position, body }];
        let played = self.player.play(&applied).expect("the entry decodes");
        let reply = played[0].commands[0].reply.clone();
        let ask = Ask::Shard(Box::new(envelope.command));
        let request = envelope.request.unwrap_or(RequestId(0));
        let number = usize::try_from(index).expect("a test's log index fits in usize");
        let at = Duration::from_millis(self.at).saturating_sub(crate::clock::EPOCH);
        let call = Arc::new(Call { number, by: String::new(), group: GROUP, request, ask, at });
        let answer = Answer::Reply(reply, Position { term: 1, index });
        let happenings = vec![Happening::Called(call.clone()), Happening::Answered { call, answer, at }];
        Observation { at, applied, happenings, played, ..Observation::default() }
    }

    pub(super) fn tick(&mut self, at: u64) -> Observation {
        self.at = at;
        self.run(ShardCommand::Tick)
    }

    pub(super) fn create(&mut self) -> Observation {
        let seat_map = Arc::new(layout(60));
        let prices = prices(&seat_map);
        let showtime = self.showtime();
        let sale = self.sale.clone();
        let organisation = OrganisationId(1);
        self.run(ShardCommand::CreateShowtime(CreateShowtime {
            showtime,
            organisation,
            seat_map,
            prices,
            sale,
            draw_secret: [5; 32],
        }))
    }

    /// Puts the showtime on sale and opens its queue, in one snapshot.
    pub(super) fn open(&mut self) -> Observation {
        let created = self.create();
        let showtime = self.showtime();
        let opened = self.run(ShardCommand::OpenQueue(OpenQueue { showtime }));
        joined([created, opened])
    }

    pub(super) fn join(&mut self, user: u128) -> Observation {
        let showtime = self.showtime();
        let user = UserId(user);
        self.run(ShardCommand::JoinQueue(JoinQueue { showtime, user }))
    }

    /// Claims admission with a queue ticket.
    pub(super) fn claim(&mut self, user: u128, ticket: u64) -> Observation {
        let showtime = self.showtime();
        let user = UserId(user);
        let ticket = TicketNumber(ticket);
        self.run(ShardCommand::ClaimAdmission(ClaimAdmission { showtime, user, ticket }))
    }

    pub(super) fn hold(&mut self, user: UserId, seats: &[SeatId]) -> Observation {
        self.choose(user, SeatChoice::Named(seats.to_vec()))
    }

    /// Holds standing places in an area.
    pub(super) fn hold_area(&mut self, user: UserId, area: AreaId, quantity: u32) -> Observation {
        self.choose(user, SeatChoice::Area { area, quantity })
    }

    /// Holds all standing places for unrelated users.
    pub(super) fn fill_areas(&mut self) -> Observation {
        joined([(201, 0), (202, 0), (203, 1)].map(|(user, area)| self.hold_area(UserId(user), AreaId(area), 6)))
    }

    fn choose(&mut self, user: UserId, choice: SeatChoice) -> Observation {
        let showtime = self.showtime();
        self.run(ShardCommand::HoldSeats(HoldSeats { showtime, user, ticket: None, channel: None, choice }))
    }

    pub(super) fn place(&mut self, user: UserId, hold: u64) -> Observation {
        let email = "ann@example.org".to_owned();
        self.run(ShardCommand::PlaceOrder(PlaceOrder { hold: HoldId::new(GROUP, hold), user, email }))
    }

    pub(super) fn pay(&mut self, order: u64, payment: u64, amount: i64) -> Observation {
        let order = OrderId::new(GROUP, order);
        let payment = PaymentId(payment);
        let outcome = PaymentOutcome::Succeeded;
        let amount = Money { amount, ..PRICE };
        self.run(ShardCommand::RecordPayment(RecordPayment { order, payment, outcome, amount }))
    }

    /// Replicas on these nodes, in the current state of the stage.
    pub(super) fn replicas(&self, nodes: &[NodeId]) -> BTreeMap<(NodeId, GroupId), Rc<dyn Replica>> {
        let replica = || -> Rc<dyn Replica> { Rc::new(CorrectReplica(self.shard.clone())) };
        nodes.iter().map(|&node| ((node, GROUP), replica())).collect()
    }
}

/// Merges several snapshots into one.
pub(super) fn joined(observations: impl IntoIterator<Item = Observation>) -> Observation {
    let mut all = Observation::default();
    for observation in observations {
        all.at = observation.at;
        all.applied.extend(observation.applied);
        all.happenings.extend(observation.happenings);
        all.visits.extend(observation.visits);
        all.played.extend(observation.played);
    }
    all
}

/// A snapshot of sequential HTTP requests, a millisecond apart. Each is given as user, request and response.
pub(super) fn visited(visits: &[(Option<UserId>, HttpAction, Said)]) -> Observation {
    let mut observation = Observation::default();
    for (number, (user, action, said)) in visits.iter().enumerate() {
        let visit = Visit { number, user: *user, action: action.clone(), ..blank_visit() };
        observation.visits.extend(visit_of(visit, said.clone()));
    }
    observation
}

/// An HTTP request with default values.
pub(super) fn blank_visit() -> Visit {
    let by = "visitor-11".to_owned();
    let action = HttpAction::SeeHealth;
    Visit { number: 0, by, user: None, key: None, through: None, action, at: Duration::ZERO }
}

/// The start and end events of an HTTP request. Their times derive from the request's number.
pub(super) fn visit_of(visit: Visit, said: Said) -> [Event; 2] {
    let began = Duration::from_millis(2 * visit.number as u64);
    let visit = Arc::new(Visit { at: began, ..visit });
    let through = visit.through;
    let at = began + Duration::from_millis(1);
    [Event::Began(visit.clone()), Event::Ended { visit, said, through, at }]
}

/// A correct replica.
struct CorrectReplica(Rc<RefCell<Shard>>);

impl Replica for CorrectReplica {
    fn query(&self, query: &ShardQuery) -> Result<ShardAnswer, String> {
        Ok(self.0.borrow().query(query))
    }

    fn ask_directory(&self, query: &DirectoryQuery) -> Result<bool, String> {
        Err(format!("a shard replica cannot answer the directory query {query:?}"))
    }

    fn audit(&self) -> Result<(), String> {
        self.0.borrow().audit()
    }

    fn last_sequence(&self) -> Sequence {
        self.0.borrow().last_sequence()
    }

    fn events(&self, from: Sequence) -> Result<Vec<EventRecord>, Sequence> {
        self.0.borrow().events(from, usize::MAX)
    }

    fn log(&self, _from: u64, _to: u64) -> Result<Vec<(LogPosition, EntryBody)>, String> {
        Ok(Vec::new())
    }
}

/// A replica with answers that the test sets.
pub(super) struct StubReplica {
    pub(super) audit: Result<(), String>,
    pub(super) events: Vec<EventRecord>,
    pub(super) log: Vec<(LogPosition, EntryBody)>,
    pub(super) answer: Option<ShardAnswer>,
    /// Whether directory queries find their record.
    pub(super) has_record: bool,
}

impl Default for StubReplica {
    fn default() -> Self {
        Self { audit: Ok(()), events: Vec::new(), log: Vec::new(), answer: None, has_record: false }
    }
}

impl Replica for StubReplica {
    fn query(&self, query: &ShardQuery) -> Result<ShardAnswer, String> {
        self.answer.clone().ok_or_else(|| format!("the stub replica has no answer for {query:?}"))
    }

    fn ask_directory(&self, _query: &DirectoryQuery) -> Result<bool, String> {
        Ok(self.has_record)
    }

    fn audit(&self) -> Result<(), String> {
        self.audit.clone()
    }

    fn last_sequence(&self) -> Sequence {
        self.events.last().map_or(0, |record| record.sequence)
    }

    fn events(&self, from: Sequence) -> Result<Vec<EventRecord>, Sequence> {
        Ok(self.events.iter().filter(|record| record.sequence >= from).cloned().collect())
    }

    fn log(&self, from: u64, to: u64) -> Result<Vec<(LogPosition, EntryBody)>, String> {
        Ok(self.log.iter().filter(|(position, _)| (from..to).contains(&position.index)).cloned().collect())
    }
}
