//! Account workload, in a separate sale that requires invitation codes. Guests register or sign in and are merged into
//! accounts. They refresh sessions, reuse old tokens, sign out and try to exceed per-person limits. Staff release their codes.

use super::{Client, SaleCatalogue, Shop, Stage};
use crate::clock::EPOCH;
use crate::dice::Dice;
use crate::options::Options;
use std::time::Duration;
use tokio::time::sleep;
use vestibule_engine::{
    AccountChange, AccountPreferences, ActivateShowtime, Actor, AddressKey, Admission, ClaimAdmission, CreateShowtime,
    Credentials, DirectoryCommand, Gate, GetAccount, GroupId, HoldSeats, IdentityCommand, InGroup, JoinQueue,
    LanguageCode, Method, Millis, NewSession, OpenQueue, Origin, Outcome, PasswordHash, Proof, Purpose, Refusal,
    Registration, Sale, SaleAudience, ScheduleShowtime, SeatChoice, SeatId, ShardCommand, ShowtimeId, StaffCommand,
    TeamChange, Timestamp, UserId,
};

/// The invitation codes are the numbers below this. Users pick them at random, so some pick a used code.
const CODES: u64 = 200;
const PASSWORD: PasswordHash = PasswordHash { memory: 19_456, passes: 2, salt: [1; 16], hash: [2; 32] };
/// The number of steps per person, low enough to stay within an account's session limit.
const STEPS: usize = 16;

/// Opens the sale and simulates its users until the run closes.
pub async fn keep_accounts(client: Client, options: Options, shop: Shop, mut dice: Dice) {
    let catalogue = shop.await_catalogue().await;
    let caller = Caller { client, shop };
    let Some((groups, showtime)) = caller.open(&catalogue, &mut dice).await else { return };
    let people = (0..options.accounts).map(|_| {
        let caller = &caller;
        let mut dice = Dice::new(dice.number(), "people");
        let seats = options.seats;
        async move {
            while caller.is_running() {
                let dice = Dice::new(dice.number(), "a person");
                Person { caller, dice, showtime, seats, user_ids: Vec::new(), sessions: Vec::new(), code: 0 }
                    .run(groups)
                    .await;
            }
        }
    });
    futures::future::join_all(people).await;
}

struct Caller {
    client: Client,
    shop: Shop,
}

fn people(command: IdentityCommand) -> ShardCommand {
    ShardCommand::Identity(Box::new(command))
}

impl Caller {
    fn is_running(&self) -> bool {
        self.shop.stage() < Stage::Closing
    }

    /// Retries with a new request id each time until a response arrives. Returns `None` once the run closes.
    async fn retry<F>(&self, request: impl Fn() -> F) -> Option<Result<Outcome, Refusal>>
    where
        F: Future<Output = Option<Result<Outcome, Refusal>>>,
    {
        while self.is_running() {
            if let Some(result) = request().await {
                return Some(result);
            }
            sleep(Duration::from_millis(100)).await;
        }
        None
    }

    async fn shard(&self, group: GroupId, command: ShardCommand) -> Option<Result<Outcome, Refusal>> {
        self.retry(|| self.client.shard(group, command.clone())).await
    }

    async fn directory(&self, command: DirectoryCommand) -> Option<Outcome> {
        self.retry(|| self.client.directory(command.clone())).await?.ok()
    }

    async fn change(&self, user: UserId, change: AccountChange) -> Option<Result<Outcome, Refusal>> {
        self.shard(user.home()?, people(IdentityCommand::Change(user, change))).await
    }

    /// Sets up the sale, and returns the number of account groups and the showtime.
    async fn open(&self, catalogue: &SaleCatalogue, dice: &mut Dice) -> Option<(u32, ShowtimeId)> {
        let staff = |command| self.directory(DirectoryCommand::Staff(Box::new(command)));
        let Outcome::Stored { version: groups } = staff(StaffCommand::FixAccountGroups).await? else { return None };
        let organisation = catalogue.organisation;
        let seat_map = catalogue.seat_map.clone();
        let prices = super::setup::prices(&seat_map);
        let draw_secret = [dice.number() as u8; 32];
        // Buyers with a hold stay admitted. Capacity is barely sufficient, so some are called at once and some wait.
        let claim_ttl = Millis(1_000);
        let session_ttl = Millis(1_000);
        let admission = Admission { rate_per_minute: 1_200, active_max: 14, claim_ttl, session_ttl };
        let sale = Sale { method: Method::Fifo, admission, hold_ttl: Millis(4_000), ..Sale::default() };
        let sale = Sale { seats_per_hold_max: 2, seats_per_buyer_max: 2, ..sale };
        let showtime = loop {
            // Start later than all other showtimes. The slot may be taken by an earlier attempt whose response was
            // lost.
            let day = Duration::from_secs(86_400 * dice.within(300..=600));
            let request = ScheduleShowtime {
                by: UserId(1),
                event: catalogue.event,
                venue: catalogue.venue,
                seat_map_version: Some(1),
                starts_at: Timestamp((EPOCH + day).as_millis() as u64),
                prices: prices.clone(),
                sale: sale.clone(),
                draw_secret,
            };
            let request = DirectoryCommand::ScheduleShowtime(request);
            if let Ok(Outcome::ShowtimeStored { showtime }) =
                self.retry(|| self.client.directory(request.clone())).await?
            {
                break showtime.showtime;
            }
        };
        let log = |change| staff(StaffCommand::Team(organisation, Actor::Operator, change));
        let begun = log(TeamChange::Begin("gate".to_owned(), vec![showtime.to_string()])).await?;
        for command in [
            ShardCommand::CreateShowtime(CreateShowtime {
                showtime,
                organisation,
                seat_map,
                prices,
                sale,
                draw_secret,
            }),
            people(IdentityCommand::SetGate(showtime, Gate { admits: SaleAudience::Invited, needs_work: false })),
            people(IdentityCommand::AddCodes(showtime, (0..CODES.into()).collect())),
            ShardCommand::OpenQueue(OpenQueue { showtime }),
        ] {
            self.shard(showtime.group(), command).await?.ok();
        }
        if let Outcome::Stored { version } = begun {
            log(TeamChange::Conclude(version, Some(Vec::new()))).await;
        }
        self.directory(DirectoryCommand::ActivateShowtime(ActivateShowtime { showtime, expected_version: None })).await;
        Some((u32::try_from(groups).ok()?, showtime))
    }
}

struct Person<'a> {
    caller: &'a Caller,
    dice: Dice,
    showtime: ShowtimeId,
    seats: usize,
    /// All of this person's user ids.
    user_ids: Vec<UserId>,
    /// Session ids with their refresh tokens. A token's predecessor is the token minus one. Ended sessions are kept and
    /// tried again.
    sessions: Vec<(u64, u128)>,
    /// The invitation code that this person tried last.
    code: u128,
}

impl Person<'_> {
    async fn run(&mut self, groups: u32) -> Option<()> {
        let caller = self.caller;
        let email = format!("u{}@example.org", self.dice.number());
        let key = AddressKey::of_mail(&email);
        let home = key.home(groups);
        let link = self.dice.wide();
        let user = UserId::of_account(home, self.dice.wide());
        let session = self.enter_as_guest().await?;
        let wishes = AccountPreferences {
            name: "Ann".to_owned(),
            language: LanguageCode::USUAL,
            reminders: true,
            messages: true,
        };
        let request = Registration { user, wishes, origin: Origin::Typed(email, PASSWORD), session: session.clone() };
        caller.shard(home, people(IdentityCommand::Register(request))).await?.ok()?;
        self.user_ids.push(user);
        self.merge_into(user, &session).await?;
        caller.change(user, AccountChange::PutLink(Purpose::Confirm, link, key)).await?.ok();
        caller.change(user, AccountChange::Confirm(link)).await?.ok();
        for _ in 0..STEPS {
            sleep(self.dice.millis(20..=400)).await;
            let at = self.dice.index(self.sessions.len());
            let (session, token) = self.sessions[at];
            match self.dice.within(0..=19) {
                0..=3 => self.sign_in(user).await?,
                4..=9 => {
                    let refresh = AccountChange::Refresh { session, used: token, next: token + 1 };
                    // The answer may also get lost between the gateway and the browser.
                    for _ in 0..self.dice.within(1..=2) {
                        caller.change(user, refresh.clone()).await?.ok();
                    }
                    self.sessions[at].1 += 1;
                }
                10 => _ = caller.change(user, AccountChange::Refresh { session, used: token - 1, next: 0 }).await?,
                11 => _ = caller.change(user, AccountChange::SignOut(session)).await?,
                12 if caller.is_running() => {
                    caller.client.query(InGroup(home, GetAccount(user)), true).await;
                }
                13 if caller.is_running() => {
                    let release = people(IdentityCommand::ReleaseCode(self.showtime, self.code));
                    caller.client.shard(self.showtime.group(), release).await;
                }
                _ => {
                    let showtime = self.showtime;
                    let user = *self.dice.pick(&self.user_ids);
                    self.shop(user, ShardCommand::JoinQueue(JoinQueue { showtime, user })).await?;
                }
            }
        }
        Some(())
    }

    /// Tries an invitation code as a new guest. Returns the session with which the guest would sign in.
    async fn enter_as_guest(&mut self) -> Option<NewSession> {
        let showtime = self.showtime;
        let user = UserId(self.dice.wide());
        self.code = self.dice.within(0..=CODES).into();
        let credentials = Credentials { code: Some(self.code), ..Credentials::default() };
        self.shop(user, people(IdentityCommand::Qualify { showtime, user, credentials, joins: true })).await?;
        self.user_ids.push(user);
        let secret = 2 + u128::from(self.dice.number());
        Some(NewSession { id: self.dice.number(), secret, device: String::new(), former: Some(user) })
    }

    /// Each session id is sent under only one request id. Otherwise a delayed attempt would recreate the session.
    async fn sign_in(&mut self, user: UserId) -> Option<()> {
        let session = self.enter_as_guest().await?;
        let request = AccountChange::SignIn(Proof::Password(PASSWORD.salt), None, session.clone());
        match self.caller.client.shard(user.home()?, people(IdentityCommand::Change(user, request))).await {
            Some(Ok(_)) => self.merge_into(user, &session).await,
            _ => self.user_ids.pop().map(drop),
        }
    }

    async fn merge_into(&mut self, heir: UserId, session: &NewSession) -> Option<()> {
        self.sessions.push((session.id, session.secret));
        let former = session.former?;
        let showtimes = vec![self.showtime];
        self.caller
            .shard(self.showtime.group(), people(IdentityCommand::Adopt { former, heir, showtimes }))
            .await?
            .ok();
        self.caller.change(heir, AccountChange::Adopted(former)).await?.ok();
        // Shop under the guest id too: if both ids are admitted, only the per-buyer seat limit prevents extra holds.
        self.shop(former, ShardCommand::JoinQueue(JoinQueue { showtime: self.showtime, user: former })).await
    }

    /// Joins the queue with this command, and holds one or two seats if admitted.
    async fn shop(&mut self, user: UserId, join: ShardCommand) -> Option<()> {
        let caller = self.caller;
        let showtime = self.showtime;
        let Ok(Outcome::Queued { ticket, .. }) = caller.shard(showtime.group(), join).await? else { return Some(()) };
        let ticket = ticket.number;
        let claim = ShardCommand::ClaimAdmission(ClaimAdmission { showtime, user, ticket });
        let mut claimed = caller.shard(showtime.group(), claim.clone()).await?;
        // Some people take their next step while still queued, and so get two queue positions.
        for _ in 0..*self.dice.pick(&[0, 8, 8]) {
            if matches!(claimed, Err(Refusal::NotCalledYet { .. })) {
                sleep(Duration::from_millis(200)).await;
                claimed = caller.shard(showtime.group(), claim.clone()).await?;
            }
        }
        if claimed.is_ok() {
            let seats = (0..self.dice.within(1..=2)).map(|_| SeatId(self.dice.index(self.seats) as u32)).collect();
            let hold =
                HoldSeats { showtime, user, ticket: Some(ticket), channel: None, choice: SeatChoice::Named(seats) };
            caller.shard(showtime.group(), ShardCommand::HoldSeats(hold)).await?.ok();
        }
        Some(())
    }
}
