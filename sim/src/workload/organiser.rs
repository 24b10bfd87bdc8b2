//! Organiser workload: opens, pauses and resumes queues, changes rates and concurrency limits, and blocks and unblocks
//! seats.

use super::setup::create_catalogue;
use super::{Client, Shop, Stage};
use crate::dice::Dice;
use crate::options::Options;
use crate::options::market::{BEACON_ROUND, Opening, pick_admission_limits};
use vestibule_engine::{
    AreaId, AwaitOpening, BlockSeats, ChangeSettings, CloseQueue, CountAddresses, KeepAccessible, Method, Millis,
    OpenQueue, Patch, PauseQueue, RecordBeacon, ResumeQueue, SalePatch, SeatId, SetQueueMessage, SettingValue,
    SettingsChange, ShardCommand, ShowtimeId, SizeArea, UnblockSeats, UpdateSale,
};

/// Puts everything on sale, if that is not done yet, and runs the sale until the run closes.
pub async fn organise(client: Client, options: Options, shop: Shop, dice: Dice) {
    if shop.catalogue().is_none() {
        create_catalogue(client.clone(), options.clone(), shop.clone()).await;
    }
    let mut organiser = Organiser { client, dice };
    let Some(catalogue) = shop.catalogue() else { return };
    for (index, &showtime) in catalogue.showtimes.iter().enumerate() {
        let opening = options.market.openings[index];
        if options.market.methods[index] == Method::Passthrough {
            continue;
        }
        // Let some buyers join before the queue opens. A restarted organiser opens it again.
        organiser.pause(200, 2_500).await;
        match opening {
            Opening::ByCommand => {
                organiser.send_until_answered(showtime, ShardCommand::OpenQueue(OpenQueue { showtime })).await;
                // Undo the opening, then reopen the queue.
                organiser.send_until_answered(showtime, ShardCommand::AwaitOpening(AwaitOpening { showtime })).await;
                organiser.send_until_answered(showtime, ShardCommand::OpenQueue(OpenQueue { showtime })).await;
            }
            Opening::After(_) => {}
            Opening::Beacon(_) => organiser.record_beacon(showtime).await,
        }
    }
    let last_orders = tokio::time::Instant::now() + options.chaos * 3 / 4;
    while shop.stage() < Stage::Closing && !shop.is_organiser_idle {
        organiser.pause(200, 1_500).await;
        let index = organiser.dice.index(catalogue.showtimes.len());
        let showtime = catalogue.showtimes[index];
        let has_line = options.market.methods[index] != Method::Passthrough;
        let may_close = tokio::time::Instant::now() > last_orders && shop.has_sold();
        if has_line && may_close && organiser.dice.percent(10) {
            // Admitted buyers continue, but nobody else is admitted.
            organiser.client.shard(showtime.group(), ShardCommand::CloseQueue(CloseQueue { showtime })).await;
        }
        organiser.act(showtime, catalogue.seat_map.seat_count(), shop.has_sold(), &options).await;
    }
}

struct Organiser {
    client: Client,
    dice: Dice,
}

impl Organiser {
    async fn pause(&mut self, min: u64, max: u64) {
        tokio::time::sleep(self.dice.millis(min..=max)).await;
    }

    /// Records the public beacon's randomness as soon as the queue accepts it.
    async fn record_beacon(&mut self, showtime: ShowtimeId) {
        let randomness = format!("round {BEACON_ROUND} for {showtime}").into_bytes();
        let command = ShardCommand::RecordBeacon(RecordBeacon { showtime, round: BEACON_ROUND, randomness });
        // The command is refused until the beacon is due.
        while !matches!(self.client.shard(showtime.group(), command.clone()).await, Some(Ok(_))) {
            self.pause(100, 500).await;
        }
    }

    /// Repeats a command until it is answered.
    async fn send_until_answered(&mut self, showtime: ShowtimeId, command: ShardCommand) {
        while self.client.shard(showtime.group(), command.clone()).await.is_none() {
            self.pause(50, 200).await;
        }
    }

    /// Blocks every free seat for a while.
    async fn sell_out(&mut self, showtime: ShowtimeId, seats: usize) {
        let seats: Vec<SeatId> = (0..seats as u32).map(SeatId).collect();
        let request = BlockSeats { showtime, seats: seats.clone(), reason: "a school".to_owned(), channel: None };
        self.client.shard(showtime.group(), ShardCommand::BlockFreeSeats(request)).await;
        self.pause(1_000, 3_000).await;
        self.send_until_answered(showtime, ShardCommand::UnblockSeats(UnblockSeats { showtime, seats })).await;
    }

    async fn act(&mut self, showtime: ShowtimeId, seats: usize, has_sold: bool, options: &Options) {
        let group = showtime.group();
        match self.dice.within(0..=99) {
            0..=29 if options.market.is_steady => {}
            0..=29 => {
                let (rate, active_max) = pick_admission_limits(&mut self.dice, has_sold);
                let patch =
                    SalePatch { rate_per_minute: Some(rate), active_max: Some(active_max), ..SalePatch::default() };
                self.client.shard(group, ShardCommand::UpdateSale(UpdateSale { showtime, patch })).await;
            }
            30..=39 => {
                let longest = options.hold_ttl.as_millis() as u64;
                let hold_ttl = Some(Millis(self.dice.within(1_000..=longest)));
                let patch = SalePatch { hold_ttl, ..SalePatch::default() };
                self.client.shard(group, ShardCommand::UpdateSale(UpdateSale { showtime, patch })).await;
            }
            40..=64 => {
                self.client.shard(group, ShardCommand::PauseQueue(PauseQueue { showtime })).await;
                self.pause(100, 1_500).await;
                // A queue that stayed paused would end the sale.
                self.send_until_answered(showtime, ShardCommand::ResumeQueue(ResumeQueue { showtime })).await;
            }
            65..=84 if options.market.sells_out => self.sell_out(showtime, seats).await,
            65..=84 => {
                let count = self.dice.within(1..=5);
                let blocked: Vec<SeatId> = (0..count).map(|_| SeatId(self.dice.index(seats) as u32)).collect();
                let request =
                    BlockSeats { showtime, seats: blocked.clone(), reason: "camera".to_owned(), channel: None };
                let block = if self.dice.percent(30) { ShardCommand::BlockFreeSeats } else { ShardCommand::BlockSeats };
                self.client.shard(group, block(request)).await;
                self.pause(100, 1_500).await;
                self.client.shard(group, ShardCommand::UnblockSeats(UnblockSeats { showtime, seats: blocked })).await;
            }
            85..=89 if has_sold => {
                // All buyers use the same email address, so few can order while the per-address limit is on.
                for counts in [true, false] {
                    self.client.shard(group, ShardCommand::CountAddresses(CountAddresses { showtime, counts })).await;
                    self.pause(100, 500).await;
                }
            }
            90..=94 if !options.market.sells_out => {
                let capacity = Some(self.dice.within(0..=20) as u32);
                let blocked_seats = Some(self.dice.within(0..=3) as u32);
                let request = SizeArea { showtime, area: AreaId(0), capacity, kept_back: blocked_seats };
                self.client.shard(group, ShardCommand::SizeArea(request)).await;
            }
            _ => {
                let text = self.dice.percent(50).then(|| "soon".to_owned());
                self.client.shard(group, ShardCommand::SetQueueMessage(SetQueueMessage { showtime, text })).await;
                let hours = self.dice.percent(70).then_some(24);
                self.client.shard(group, ShardCommand::KeepAccessible(KeepAccessible { showtime, hours })).await;
                // The patch conflicts unless that message is set.
                let values =
                    vec![SettingValue::Message(Some("now".to_owned())), SettingValue::AccessibleHours(Some(48))];
                let patch = Patch { values, expected: vec![SettingValue::Message(Some("soon".to_owned()))] };
                let request = ChangeSettings { showtime, change: SettingsChange::Showtime(patch) };
                self.client.shard(group, ShardCommand::ChangeSettings(Box::new(request))).await;
            }
        }
    }
}
