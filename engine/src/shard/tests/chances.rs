//! The chances of waiting buyers, and their calibration in whole sales. `--nocapture` shows the figures.

use super::*;
use crate::testing::rng::SeededRng;
use std::fmt;

/// Runs transcript lines, of which none may be refused, and returns the last answer.
#[track_caller]
fn run(world: &mut World, lines: &str) -> String {
    let mut answer = String::new();
    for line in lines.split(';') {
        answer = world.run(line.trim());
        assert!(!answer.starts_with("refused"), "{line} => {answer}");
    }
    answer
}

fn status(world: &World, name: &str) -> PublicStatus {
    let query = ShardQuery::SaleStatus(parse_showtime(name), Timestamp(0));
    let ShardAnswer::SaleStatus(Some(status)) = world.shard.query(&query) else {
        panic!("{name} has no status");
    };
    *status
}

fn positions(world: &World, name: &str) -> Option<(u64, Option<u64>)> {
    status(world, name).sale.chances.map(|it| (it.likely_until, it.unlikely_from))
}

/// A buyer who has been called holds, orders and pays for standing places.
fn buy(world: &mut World, who: &str, quantity: u64, on: &str) {
    let hold = run(world, &format!("{who} hold floor x{quantity} on={on}"));
    pay(world, who, hold.split(' ').next().unwrap(), quantity);
}

fn pay(world: &mut World, who: &str, hold: &str, quantity: u64) {
    let order = run(world, &format!("{who} order {hold}"));
    let order = order.split(' ').next().unwrap();
    run(world, &format!("{who} pay {order} p{} ok {}", &order[1..], quantity * 1_000));
}

#[test]
fn chances_exist_only_while_a_queue_that_sells_seats_is_calling() {
    let mut world = World::new();
    run(&mut world, "0s org sale draw opens=10s perbuyer=2 perhold=2 room=1; 1s repeat 20 u{} join");
    assert_eq!(positions(&world, "1"), None, "nobody has a position yet");
    // The 26 places serve 13 people at the limit, of whom one has been called.
    run(&mut world, "11s org pause");
    assert_eq!(positions(&world, "1"), Some((13, None)));
    run(&mut world, "12s org close");
    assert_eq!(positions(&world, "1"), None);

    for sale in ["0s org run", "0s org sale passthrough"] {
        let mut world = World::new();
        run(&mut world, sale);
        assert_eq!(positions(&world, "1"), None, "{sale}");
    }
}

#[test]
fn positions_skip_people_who_left_and_count_those_who_return() {
    let mut world = World::new();
    run(&mut world, "0s org sale fifo perbuyer=2 perhold=2 room=1; 1s repeat 30 u{} join");
    assert_eq!(positions(&world, "1"), Some((13, None)));
    run(&mut world, "2s u5 leave; 2s u6 leave; 2s u20 leave");
    assert_eq!(positions(&world, "1"), Some((15, None)));
    // The first buyer misses their call, and the second is called.
    run(&mut world, "125s org pause");
    assert_eq!(positions(&world, "1"), Some((16, None)));
    run(&mut world, "126s u1 join");
    assert_eq!(positions(&world, "1"), Some((15, None)));
}

#[test]
fn round_and_its_dates_have_the_chances_of_the_whole_tour() {
    let mut world = World::new();
    world.is_checked = false;
    run(&mut world, "0s org tour create fifo limit=2 rate=60000");
    run(&mut world, "0s org repeat 2 sale fifo on=date{}; 0s org repeat 2 tour join on=date{}");
    run(&mut world, "0s org size capacity=50 on=date1");
    assert_eq!(positions(&world, "round1"), Some((46, None)));
    for buyer in 1..=20 {
        assert_eq!(positions(&world, "round1").unwrap().1, None, "{buyer} is too early for an estimate");
        let who = format!("{buyer}s u{buyer}");
        run(&mut world, &format!("{who} join on=round1; {who} claim on=round1"));
        buy(&mut world, &who, 2, "date1");
    }
    // Each of the 20 bought two, so the 52 places left serve 26 more people, or 78 at a third of that rate.
    for name in ["round1", "date1", "date2"] {
        assert_eq!(positions(&world, name), Some((46, Some(99))), "{name}");
    }
}

#[test]
fn box_office_sales_do_not_pass_for_demand_in_the_queue() {
    let mut world = World::new();
    run(&mut world, "0s org sale fifo perbuyer=1 perhold=1 room=1; 0s org size capacity=40; 1s repeat 60 u{} join");
    run(&mut world, "2s @1 pick floor x20; 2s @1 sell h1 20000 card");
    assert_eq!(positions(&world, "1"), Some((36, None)));
}

/// The size of a simulated sale.
#[derive(Clone, Copy)]
struct Size {
    seats: u64,
    people: u64,
    calls_per_minute: u64,
    active_max: u64,
    seeds: u64,
}

/// Single small sales vary a lot, so their figures are added up.
const SIZES: [Size; 2] = [
    Size { seats: 160, people: 400, calls_per_minute: 20, active_max: 20, seeds: 20 },
    Size { seats: 3_000, people: 8_000, calls_per_minute: 120, active_max: 200, seeds: 1 },
];

/// The percentage of called people who choose tickets, given the percentage of the seats that is sold.
type PurchaseRate = fn(u64) -> u64;

const STEADY: PurchaseRate = |_| 60;
const RISING: PurchaseRate = |sold| 30 + sold * 60 / 100;
const FALLING: PurchaseRate = |sold| 90 - sold * 70 / 100;

/// What a buyer does next.
enum Step {
    Leave,
    Hold,
    Pay { hold: String, quantity: u64 },
}

/// What people were told each minute of a sale, and who was served.
struct Record {
    people: u64,
    /// The cursor and the chances. Nobody leaves before their call, so positions also count people.
    samples: Vec<(u64, Chances)>,
    /// The last position that was called before 99% of the seats were sold.
    served: u64,
}

/// Sells a standing area. Some people miss their call, some look and leave, and a tenth abandon their basket.
fn sell(size: Size, rate: PurchaseRate, seed: u64) -> Record {
    let Size { seats, people, calls_per_minute, active_max, .. } = size;
    let mut dice = SeededRng::new(seed);
    let mut world = World::new();
    world.is_checked = false;
    let limits = format!("perbuyer=4 perhold=4 rate={calls_per_minute} room={active_max} session=420s");
    run(&mut world, &format!("0s org sale fifo {limits}; 0s org size capacity={seats}"));
    run(&mut world, &format!("0s org block {}", seat_names(&Vec::from_iter((0..16).map(SeatId)))));
    run(&mut world, &format!("0s repeat {people} u{{}} join"));
    let mut record = Record { people, samples: Vec::new(), served: 0 };
    let mut steps = BTreeMap::<(u64, u64), Step>::new();
    let mut sold = 0;
    for second in (2..36_000).step_by(2) {
        world.tick_before(second * 1_000);
        let PublicStatus { view, sale } = status(&world, "1");
        if second % 60 == 0 {
            record.samples.push((view.cursor, sale.chances.expect("the queue is open")));
        }
        for buyer in record.served + 1..=view.cursor {
            let is_buying = dice.below(100) < rate(100 * sold / seats);
            if is_buying || dice.one_in(2) {
                run(&mut world, &format!("{second}s u{buyer} claim"));
                steps.insert((second + 20 + dice.below(100), buyer), if is_buying { Step::Hold } else { Step::Leave });
            }
        }
        record.served = view.cursor;
        while let Some(next) = steps.first_entry().filter(|next| next.key().0 <= second) {
            let ((_, buyer), step) = next.remove_entry();
            let who = format!("{second}s u{buyer}");
            match step {
                Step::Leave => drop(run(&mut world, &format!("{who} leave"))),
                Step::Hold => {
                    let quantity = dice.pick(&[1, 2, 2, 2, 3, 4, 4]).min(status(&world, "1").sale.supply.open);
                    if quantity == 0 {
                        run(&mut world, &format!("{who} leave"));
                        continue;
                    }
                    let answer = run(&mut world, &format!("{who} hold floor x{quantity}"));
                    let hold = answer.split(' ').next().unwrap().to_owned();
                    if !dice.one_in(10) {
                        steps.insert((second + 30 + dice.below(150), buyer), Step::Pay { hold, quantity });
                    }
                }
                Step::Pay { hold, quantity } => {
                    pay(&mut world, &who, &hold, quantity);
                    sold += quantity;
                }
            }
        }
        if 100 * sold >= 99 * seats {
            return record;
        }
    }
    panic!("seed {seed} sold only {sold} of {seats} seats");
}

/// How many people were told something, counted once for each sample, and how many of them were served.
#[derive(Default)]
struct Count {
    told: u64,
    served: u64,
}

impl Count {
    fn add(&mut self, is_served: bool) {
        self.told += 1;
        self.served += u64::from(is_served);
    }
}

#[derive(Default)]
struct Figures {
    all: Count,
    likely: Count,
    very_unlikely: Count,
}

/// Changes the chances that were sampled at a cursor, to show that the calibration can fail.
type Distortion = fn(u64, Chances) -> Chances;

impl Figures {
    fn of(records: &[Record], tell: Distortion) -> Self {
        let mut figures = Self::default();
        for record in records {
            for &(cursor, chances) in &record.samples {
                let chances = tell(cursor, chances);
                for position in cursor + 1..=record.people {
                    let is_served = position <= record.served;
                    figures.all.add(is_served);
                    match chances.of(position) {
                        Chance::Likely => figures.likely.add(is_served),
                        Chance::VeryUnlikely => figures.very_unlikely.add(is_served),
                        Chance::Uncertain | Chance::TooEarly => {}
                    }
                }
            }
        }
        figures
    }

    fn is_calibrated(&self) -> bool {
        let Self { all, likely, very_unlikely } = self;
        // Telling everybody "uncertain" would never be wrong, so each label must reach a twentieth of those it fits.
        let is_informative = 20 * likely.told >= all.served && 20 * very_unlikely.told >= all.told - all.served;
        is_informative
            && 100 * likely.served >= 95 * likely.told
            && 100 * very_unlikely.served <= 2 * very_unlikely.told
    }
}

impl fmt::Display for Figures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} waited, and {} were served", self.all.told, self.all.served)?;
        for (name, Count { told, served }) in [("likely", &self.likely), ("very unlikely", &self.very_unlikely)] {
            let per_mille = 1_000 * served / told.max(&1);
            write!(f, "; {told} were told \"{name}\", and {}.{}% of them served", per_mille / 10, per_mille % 10)?;
        }
        Ok(())
    }
}

fn sell_all(size: Size, rate: PurchaseRate) -> Vec<Record> {
    (0..size.seeds).map(|seed| sell(size, rate, seed)).collect()
}

#[track_caller]
fn assert_calibrated(name: &str, rate: PurchaseRate) {
    for size in SIZES {
        let figures = Figures::of(&sell_all(size, rate), |_, chances| chances);
        println!("{name} purchases, {} seats: {figures}", size.seats);
        assert!(figures.is_calibrated(), "{} seats: {figures}", size.seats);
    }
}

#[test]
fn chances_are_calibrated_for_a_steady_purchase_rate() {
    assert_calibrated("steady", STEADY);
}

#[test]
fn chances_are_calibrated_for_a_rising_purchase_rate() {
    assert_calibrated("rising", RISING);
}

#[test]
fn chances_are_calibrated_for_a_falling_purchase_rate() {
    assert_calibrated("falling", FALLING);
}

#[test]
fn calibration_fails_for_optimistic_pessimistic_and_evasive_chances() {
    let records = sell_all(SIZES[0], STEADY);
    let optimistic: Distortion = |cursor, it: Chances| Chances { likely_until: it.likely_until.max(cursor) + 60, ..it };
    let pessimistic: Distortion =
        |cursor, it: Chances| Chances { unlikely_from: Some(it.likely_until.max(cursor) + 1), ..it };
    let evasive: Distortion = |_, _| Chances { likely_until: 0, unlikely_from: None };
    for tell in [optimistic, pessimistic, evasive] {
        let figures = Figures::of(&records, tell);
        assert!(!figures.is_calibrated(), "{figures}");
    }
}
