//! Sale options of a run: queue method, admission rate and concurrency limit.

use crate::dice::Dice;
use std::fmt;
use std::time::Duration;
use vestibule_engine::{Admission, Method, Millis};

/// How a queue opens.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Opening {
    /// The organiser opens the queue.
    ByCommand,
    /// The queue opens automatically, this long after the showtime goes on sale.
    After(Duration),
    /// The entrants are fixed this long after the showtime goes on sale. The queue opens once the public randomness is
    /// known.
    Beacon(Duration),
}

/// The randomness beacon round that draws wait for.
pub(crate) const BEACON_ROUND: u64 = 7;

/// How a run's showtimes are sold.
#[derive(Debug, Clone)]
pub struct Market {
    /// The queue method of each showtime.
    pub methods: Vec<Method>,
    /// How each showtime's queue opens.
    pub openings: Vec<Opening>,
    /// Whether released seats are offered to a waitlist.
    pub waitlist: bool,
    /// The queues' initial admission rate and concurrency limit.
    pub admission: Admission,
    /// Whether most buyers want the same few seats.
    pub storm: bool,
    /// Percentage of buyers who request the best available seats instead of specific ones.
    pub best: u64,
    /// Percentage of commands sent again after they were answered.
    pub again: u64,
    /// In a run with clerks, the chance in percent that a paid order is exchanged, and then exchanged again.
    pub exchange_percent: u64,
    /// Whether organisers leave the queues' admission rates and concurrency limits unchanged.
    pub is_steady: bool,
    /// Whether an organiser occasionally blocks all free seats, so that the showtime appears sold out.
    pub sells_out: bool,
}

impl Market {
    /// Generates random options for this many showtimes.
    pub fn draw(dice: &mut Dice, showtimes: usize) -> Self {
        let millis = |span: Duration| Millis(span.as_millis() as u64);
        let methods = [(Method::Passthrough, 4), (Method::Fifo, 3), (Method::Draw, 3)];
        let methods: Vec<Method> = (0..showtimes).map(|_| *dice.weighted(&methods)).collect();
        let mut opening = |method: &Method| match (dice.within(0..=3), method) {
            (0 | 1, _) => Opening::ByCommand,
            (2, Method::Draw) => Opening::Beacon(dice.millis(500..=4_000)),
            _ => Opening::After(dice.millis(500..=4_000)),
        };
        Self {
            openings: methods.iter().map(&mut opening).collect(),
            methods,
            waitlist: dice.percent(50),
            admission: Admission {
                rate_per_minute: *dice.pick(&RATES),
                active_max: *dice.pick(&[2, 5, 20]),
                claim_ttl: millis(dice.millis(1_000..=3_000)),
                session_ttl: millis(dice.millis(1_500..=6_000)),
            },
            storm: dice.percent(70),
            best: *dice.pick(&[10, 40, 90]),
            again: *dice.pick(&[0, 5, 20]),
            exchange_percent: 35,
            is_steady: false,
            sells_out: false,
        }
    }
}

/// The possible admission rates, per minute.
const RATES: [u32; 5] = [30, 120, 600, 1_200, 6_000];

/// Picks a new admission rate and concurrency limit. Both stay high until enough has been sold.
pub(crate) fn pick_admission_limits(dice: &mut Dice, has_sold: bool) -> (u32, u32) {
    let rate = if has_sold { *dice.pick(&RATES) } else { RATES[RATES.len() - 1] };
    let active_max = dice.within(if has_sold { 1..=12 } else { 8..=20 });
    (rate, active_max as u32)
}

impl fmt::Display for Market {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let methods = self.methods.iter().zip(&self.openings).map(|(method, opening)| match (method, opening) {
            (Method::Passthrough, _) | (_, Opening::ByCommand) => method.to_string(),
            (_, Opening::After(span)) => format!("{method} (opens after {span:?})"),
            (_, Opening::Beacon(span)) => format!("{method} (its beacon comes after {span:?})"),
        });
        let methods: Vec<String> = methods.collect();
        let Admission { rate_per_minute, active_max, claim_ttl, session_ttl } = self.admission;
        write!(
            f,
            "{}, {rate_per_minute} a minute, {active_max} at once, {} ms to claim, {} ms to shop, {}{}{} % best seats, \
             {} % asked again",
            methods.join(" and "),
            claim_ttl.0,
            session_ttl.0,
            if self.waitlist { "waitlist, " } else { "" },
            if self.storm { "storm, " } else { "" },
            self.best,
            self.again
        )
    }
}
