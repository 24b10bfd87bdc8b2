//! Scenario settings and their defaults.

use crate::options::balancing::Balancing;
use crate::options::lasting::{DISASTERS, LASTING_FAULTS};
use crate::options::market::{Market, Opening};
use crate::options::mix::Mix;
use crate::options::web::{PageOptions, ProviderOptions};
use crate::options::{Options, Tuning};
use crate::plan::{FirstRound, Plan};
use crate::power::EDGES;
use crate::sentence::read_span;
use std::ops::RangeInclusive;
use std::time::Duration;
use vestibule_engine::{Method, Millis};
use vestibule_fakes::Service;
use vestibule_gateway::GatewayConfig;

/// A setting, written as `name = value`.
pub(crate) struct Setting {
    pub(crate) name: &'static str,
    /// The default value.
    pub(crate) plain: &'static str,
    pub(crate) about: &'static str,
    pub(super) apply: fn(&mut Plan, &str) -> Result<(), String>,
}

/// Defines a row of [`SETTINGS`]. The last argument applies the setting.
macro_rules! setting {
    ($name:literal, $plain:literal, $about:literal, |$plan:pat_param, $value:ident| $does:expr) => {
        Setting {
            name: $name,
            plain: $plain,
            about: $about,
            apply: |$plan, $value| {
                $does;
                Ok(())
            },
        }
    };
}

/// All settings, in the order in which they are applied.
pub(crate) const SETTINGS: &[Setting] = &[
    setting!("like", "", "`seed 7`: other settings take that seed's values", |plan, value| {
        let seed = value.strip_prefix("seed").ok_or("write `like = seed 7`")?;
        *plan = Plan::of(Options::of(number(seed, 0..=u64::MAX)?));
    }),
    setting!("faults", "none", "`random`: also inject the seed's random faults", |plan, value| {
        if choice(value, &[("none", true), ("random", false)])? {
            plan.options.faults.weights.clear();
            plan.lull = Duration::ZERO;
        } else if plan.options.faults.gap_max.is_zero() {
            Err("random faults are those of a seed: add `like = seed 7`")?;
        }
    }),
    setting!("seed", "1", "decides everything random, such as packet delays and buyers' choices", |plan, value| {
        plan.options.seed = number(value, 0..=u64::MAX)?
    }),
    setting!("nodes", "3", "3 to 7", |plan, value| plan.options.nodes = number(value, 3..=7)?),
    setting!("spares", "", "machines for new nodes; as many as the steps may need", |plan, value| {
        plan.options.spares = number(value, 0..=16)?
    }),
    setting!("groups", "1", "shard groups, 1 to 8", |plan, value| plan.options.groups = number(value, 1..=8)? as u32),
    setting!(
        "zones",
        "0",
        "0 to 7: nodes are assigned round-robin, and spare machines get one more zone",
        |plan, value| { plan.options.zones = number(value, 0..=7)? }
    ),
    setting!("names", "no", "`yes`: nodes have names, and one with empty disks replaces itself", |plan, value| {
        plan.has_names = choice(value, YES)?
    }),
    setting!("dead after", "", "when an unreachable node's replicas are rebuilt; by default 5 min", |plan, value| {
        plan.replace_dead_after = Some(span(value, 1_000..=600_000)?)
    }),
    setting!(
        "balancing",
        "no",
        "`yes`: the nodes are balanced without a request, and two large sales open; `random`: as in the seed",
        |plan, value| {
            let choices = [("no", None), ("yes", Some(Balancing::PLAIN)), ("random", plan.options.balancing)];
            plan.options.balancing = choice(value, &choices)?;
        }
    ),
    setting!("backup", "", "when a backup begins; it is restored and checked after the run", |plan, value| {
        plan.backup_at = Some(read_span(value)?)
    }),
    setting!(
        "back-office",
        "no",
        "whether staff then work on a new cluster, through lost gateways and two restores",
        |plan, value| { plan.has_back_office = choice(value, YES)? }
    ),
    setting!(
        "liveness",
        "no",
        "a fault such as `hung-disk`, which a new cluster must then survive unhealed",
        |plan, value| {
            let faults: Vec<_> =
                LASTING_FAULTS.iter().map(|&(name, fault)| (name, Some(fault))).chain([("no", None)]).collect();
            plan.liveness = choice(value, &faults)?;
        }
    ),
    setting!(
        "disaster",
        "no",
        "instead of `liveness`, a test of continuous backup: `healthy`, `faulty-store` or `lost-entries`",
        |plan, value| {
            let kinds: Vec<_> =
                DISASTERS.iter().map(|&(name, kind)| (name, Some(kind))).chain([("no", None)]).collect();
            plan.disaster = choice(value, &kinds)?;
        }
    ),
    setting!("gateways", "1", "1 to 4", |plan, value| plan.options.gateways = number(value, 1..=4)? as usize),
    setting!("buyers", "3", "unnamed buyers per gateway, which call the cluster directly", |plan, value| {
        plan.options.buyers = number(value, 0..=50)? as usize
    }),
    setting!("visitors", "2", "unnamed HTTP buyers per visitor machine", |plan, value| {
        plan.options.web.visitors = number(value, 0..=9)? as usize
    }),
    setting!("visitor machines", "1", "1 to 4", |plan, value| plan.options.web.hosts = number(value, 1..=4)? as usize),
    setting!("think", "500 ms", "the longest think time of buyers and visitors", |plan, value| {
        plan.options.think_max = span(value, 10..=60_000)?
    }),
    setting!("away", "2 s", "how long an inactive visitor stays away", |plan, value| {
        plan.options.web.away = read_span(value)?
    }),
    setting!("showtimes", "1", "1 or 2; named buyers use the first", |plan, value| {
        let count = number(value, 1..=2)? as usize;
        let market = &mut plan.options.market;
        market.methods.resize(count, market.methods[0]);
        market.openings.resize(count, market.openings[0]);
        plan.options.showtimes = count;
    }),
    setting!("seats", "300", "of each showtime, 60 to 2000", |plan, value| {
        plan.options.seats = number(value, 60..=2_000)? as usize
    }),
    setting!("queue", "none", "`fifo` or `draw`: how the queue orders buyers", |plan, value| {
        let methods = [("none", Method::Passthrough), ("fifo", Method::Fifo), ("draw", Method::Draw)];
        plan.options.market.methods.fill(choice(value, &methods)?);
        plan.options.market.openings.fill(Opening::After(Duration::from_secs(1)));
    }),
    setting!(
        "opens",
        "1 s",
        "how long after its creation the queue opens; `by hand`: the organiser opens it",
        |plan, value| {
            let opening = if value == "by hand" {
                Opening::After(Duration::from_secs(12 * 3_600))
            } else {
                Opening::After(read_span(value)?)
            };
            plan.options.market.openings.fill(opening);
        }
    ),
    setting!("rate", "1200", "admissions from the queue per minute", |plan, value| {
        plan.options.market.admission.rate_per_minute = number(value, 1..=60_000)? as u32
    }),
    setting!("concurrency limit", "20", "how many may shop at once", |plan, value| {
        plan.options.market.admission.active_max = number(value, 1..=1_000)? as u32
    }),
    setting!("claim time", "3 s", "how long a called buyer has to claim admission", |plan, value| {
        plan.options.market.admission.claim_ttl = Millis(span(value, 1_000..=600_000)?.as_millis() as u64)
    }),
    setting!("session", "10 s", "how long an admitted buyer may shop", |plan, value| {
        plan.options.market.admission.session_ttl = Millis(span(value, 1_000..=600_000)?.as_millis() as u64)
    }),
    setting!("hold", "8 s", "how long a hold lasts", |plan, value| {
        plan.options.hold_ttl = span(value, 1_000..=600_000)?
    }),
    setting!("payment", "8 s", "how long an order waits for its payment", |plan, value| {
        plan.options.payment_ttl = span(value, 1_000..=30_000)?
    }),
    setting!("waitlist", "no", "`yes`: released seats are offered to the waitlist", |plan, value| {
        plan.options.market.waitlist = choice(value, YES)?
    }),
    setting!(
        "organiser",
        "idle",
        "`steady`: pauses, blocks and refunds; `restless`: also changes the admission rate and cap; `sells out`: blocks all",
        |plan, value| {
            let moods = ["idle", "steady", "restless", "sells out"].map(|mood| (mood, mood));
            let mood = choice(value, &moods)?;
            plan.is_organiser_idle = mood == "idle";
            plan.options.market.is_steady = mood != "restless";
            plan.options.market.sells_out = mood == "sells out";
        }
    ),
    setting!(
        "provider",
        "reliable",
        "of payments; `slow`; `unreliable`: it also loses charges and answers; `devious`: buyers use its page too",
        |plan, value| {
            let slow = ProviderOptions { slow: 100, slow_max: 1_500, ..ProviderOptions::default() };
            let unreliable =
                ProviderOptions { lost: 30, missed: 20, notice_max: 3_000, again: 30, bounced: 40, ..slow.clone() };
            let pages = PageOptions {
                used: 80,
                wrong: 20,
                never: 30,
                forged: 15,
                spoiled: 5,
                slow_refunds: 60,
                busy: 5,
                down: 1_500,
            };
            let devious = ProviderOptions { slow: 15, slow_max: 4_000, missed: 5, pages, ..unreliable.clone() };
            let providers = [
                ("reliable", ProviderOptions::default()),
                ("slow", slow),
                ("unreliable", unreliable),
                ("devious", devious),
            ];
            plan.options.web.provider = choice(value, &providers)?;
        }
    ),
    setting!(
        "adapter",
        "simulated",
        "`stripe` or `mollie`: the real adapter and its fake take the payments",
        |plan, value| { plan.adapter = choice(value, ADAPTERS)? }
    ),
    setting!(
        "tuning",
        "usual",
        "the production timeouts and limits of nodes, which seeds otherwise tighten",
        |plan, value| {
            choice(value, &[("usual", ())])?;
            let options = &mut plan.options;
            options.heartbeat = Duration::from_millis(100);
            options.election = (Duration::from_millis(200), Duration::from_millis(350));
            options.latency = (Duration::ZERO, Duration::from_millis(2));
            options.snapshot_entries = 200;
            options.tuning = Tuning::default();
            options.retention = None;
        }
    ),
    setting!("timeouts", "usual", "gateways and HTTP clients get long timeouts and high limits", |plan, value| {
        choice(value, &[("usual", ())])?;
        let gateway = &mut plan.options.web.gateway;
        let client = &mut plan.options.web.client;
        let seconds = Duration::from_secs;
        gateway.requests_max = 200;
        gateway.command_timeout = seconds(6);
        gateway.request_timeout = seconds(8);
        gateway.drain_timeout = seconds(10);
        client.attempt_timeout = seconds(10);
        client.call_timeout = seconds(12);
    }),
    setting!("relays", "0", "0 to 3, from `relay-a` on; they and their receivers fail by themselves", |plan, value| {
        plan.options.set_relays(number(value, 0..=3)? as usize)
    }),
    setting!("accounts", "0", "0 to 20 people at a time sign in, at a sale of their own with codes", |plan, value| {
        plan.options.accounts = number(value, 0..=20)? as usize
    }),
    setting!("clerks", "0", "0 to 9 per gateway; with any, buyers also use ticket types and codes", |plan, value| {
        plan.clerks = number(value, 0..=9)? as usize
    }),
    setting!("exchanges", "35", "0 to 95: with clerks, the percentage of orders exchanged once more", |plan, value| {
        plan.options.market.exchange_percent = number(value, 0..=95)?
    }),
    setting!("browsers", "0", "0 to 9 buyers who use the pages, and sign in and out", |plan, value| {
        plan.browsers = number(value, 0..=9)? as usize
    }),
    setting!("staff", "yes", "background clients edit the catalogue, change limits and read events", |plan, value| {
        plan.has_staff = choice(value, YES)?
    }),
    setting!("tour", "", "the staff sell a tour that begins with a `presale` or a `ballot`", |plan, value| {
        plan.tour = Some(choice(value, &[("presale", FirstRound::Presale), ("ballot", FirstRound::Ballot)])?)
    }),
    setting!("small ballot", "no", "`yes`: the staff also sell a ballot with one winner", |plan, value| {
        plan.has_small_ballot = choice(value, YES)?
    }),
    setting!("tout tours", "0", "0 to 99 tours in turn, in each of which staff exclude a tout", |plan, value| {
        plan.tout_tours = number(value, 0..=99)? as usize
    }),
    setting!("attempts", "4", "the most attempts of one HTTP call", |plan, value| {
        plan.options.web.client.attempts_max = number(value, 1..=10)? as u32
    }),
    setting!("snapshots", "200", "entries from one snapshot to the next", |plan, value| {
        plan.options.snapshot_entries = number(value, 20..=100_000)?
    }),
    setting!("proposals", "", "the capacity of a group's proposal queue", |plan, value| {
        plan.options.tuning.proposals.len_max = number(value, 2..=100_000)? as usize
    }),
    setting!("latency", "0 ms to 2 ms", "how long a packet takes", |plan, value| {
        let (least, most) = value.split_once(" to ").ok_or("write `latency = 5 ms to 20 ms`")?;
        let least = span(least, 0..=20)?;
        plan.options.latency = (least, span(most, least.as_millis() as u64..=50)?);
    }),
    setting!("tick", "1 ms", "a step of the simulation; longer ones run faster", |plan, value| {
        plan.options.tick = span(value, 1..=10)?
    }),
    setting!("clocks", "right", "seeds add a small skew", |plan, value| {
        choice(value, &[("right", ())])?;
        plan.options.base_skew_ms.clear();
    }),
    setting!("upgrade", "no", "one seed in three upgrades its nodes while they sell", |plan, value| {
        choice(value, &[("no", ())])?;
        plan.options.upgrade = None;
    }),
    setting!(
        "crash point",
        "none",
        "the CRASH_POINT at which most faults in a write occur, unless they name one",
        |plan, value| {
            let edges: Vec<_> = EDGES.iter().map(|&(edge, name)| (name, Some(edge))).chain([("none", None)]).collect();
            plan.options.faults.edge = choice(value, &edges)?;
        }
    ),
    setting!(
        "sale",
        "",
        "how long faults are injected; by default until 3 s after the last step, and until each fault is over",
        |plan, value| { plan.sale = read_span(value)? }
    ),
    setting!("quiet period", "0 s", "how long the sale goes on once all faults are over", |plan, value| {
        plan.lull = read_span(value)?
    }),
    setting!(
        "run until covered",
        "yes",
        "the sale goes on until enough was sold and every fault has taken effect",
        |plan, value| { plan.is_thorough = choice(value, YES)? }
    ),
];

pub(super) const ADAPTERS: &[(&str, Option<Service>)] =
    &[("simulated", None), ("stripe", Some(Service::Stripe)), ("mollie", Some(Service::Mollie))];

const YES: &[(&str, bool)] = &[("yes", true), ("no", false)];

/// The default plan of a scenario: a small cluster with no faults.
pub(super) fn plain() -> Plan {
    let mut options = Options::of(0);
    options.spares = 0;
    options.spares_join = false;
    options.faults = Mix::default();
    options.segment_len = 256 << 10;
    options.resident_bytes = 1 << 20;
    options.checkpoint_interval = Duration::from_millis(200);
    options.checkpoint_bytes = 16 << 20;
    options.chaos = Duration::from_secs(5);
    options.market = Market { storm: false, best: 40, again: 5, ..options.market };
    let GatewayConfig { first_token_keys, heavy_work, .. } = options.web.gateway;
    let head_timeout = Duration::from_secs(2);
    let body_timeout = Duration::from_secs(2);
    let usual = GatewayConfig { connections_max: 512, head_timeout, body_timeout, ..GatewayConfig::default() };
    options.web.gateway = GatewayConfig { first_token_keys, heavy_work, ..usual };
    options.web.client = Default::default();
    options.web.again = 5;
    let mut plan = Plan::of(options);
    for setting in SETTINGS.iter().filter(|setting| !setting.plain.is_empty()) {
        (setting.apply)(&mut plan, setting.plain).expect("every default value is valid");
    }
    plan
}

fn number(value: &str, range: RangeInclusive<u64>) -> Result<u64, String> {
    let wrong = || match *range.end() {
        u64::MAX => format!("`{}` is not a whole number", value.trim()),
        most => format!("`{}` is not a number from {} to {most}", value.trim(), range.start()),
    };
    value.trim().parse().ok().filter(|number| range.contains(number)).ok_or_else(wrong)
}

fn span(value: &str, millis: RangeInclusive<u64>) -> Result<Duration, String> {
    let span = read_span(value)?;
    let wrong = || format!("`{}` is not from {} ms to {} ms", value.trim(), millis.start(), millis.end());
    Some(span).filter(|span| millis.contains(&(span.as_millis() as u64))).ok_or_else(wrong)
}

fn choice<T: Clone>(value: &str, choices: &[(&str, T)]) -> Result<T, String> {
    let names = || choices.iter().map(|(name, _)| format!("`{name}`")).collect::<Vec<_>>().join(", ");
    let found = choices.iter().find(|(name, _)| *name == value);
    found.map(|(_, chosen)| chosen.clone()).ok_or_else(|| format!("`{value}` is not one of {}", names()))
}
