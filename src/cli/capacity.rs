//! Options of `vestibule capacity`.

use clap::Args;

#[derive(Debug, Clone, Copy, Args)]
pub(crate) struct CapacityArgs {
    /// Buyers who join a queue, across all performances and rounds.
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..=1_000_000_000))]
    pub(crate) buyers: u64,
    /// Seats on sale, in all performances together.
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..=100_000_000))]
    pub(crate) seats: u64,
    /// Sales that open at the same moment, each with an equal share of buyers and seats. A tour counts as one.
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u64).range(1..=512))]
    pub(crate) shows: u64,
    /// Minutes within which all buyers join.
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u64).range(1..=43_200))]
    pub(crate) minutes: u64,
    /// Minutes from the opening until the seats are sold.
    #[arg(long, default_value_t = 30, value_parser = clap::value_parser!(u64).range(1..=43_200))]
    pub(crate) sale_minutes: u64,
    /// The most cores that a machine can have.
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u64).range(1..=1_024))]
    pub(crate) cores: u64,
    /// Network bandwidth of each machine, in Mbit/s.
    #[arg(long, default_value_t = 1_000, value_parser = clap::value_parser!(u64).range(10..=1_000_000))]
    pub(crate) megabits: u64,
    /// Connection limit of each gateway (its `--connections`).
    #[arg(long, default_value_t = 20_000, value_parser = clap::value_parser!(u64).range(100..=10_000_000))]
    pub(crate) connections: u64,
    /// Stream limit of each gateway (its `--streams`) [default: four fifths of the connections].
    #[arg(long, value_parser = clap::value_parser!(u64).range(0..=10_000_000))]
    pub(crate) streams: Option<u64>,
    /// A CDN or a caching proxy answers the polls of the queue's status.
    #[arg(long)]
    pub(crate) cdn: bool,
    /// Every buyer needs an access code, an account or a proof of work to join.
    #[arg(long)]
    pub(crate) gate: bool,
    /// The buyers enter a ballot, so each has an account, and nobody keeps a page open. `--minutes` is the entry period.
    #[arg(long)]
    pub(crate) ballot: bool,
    /// The sale is a tour with review, which stores signals for each buyer.
    #[arg(long)]
    pub(crate) review: bool,
    /// Payments a minute that your payment provider allows. The default is Stripe's usual limit.
    #[arg(long, default_value_t = 675, value_parser = clap::value_parser!(u64).range(1..=10_000_000))]
    pub(crate) payment_limit: u64,
    /// Print JSON.
    #[arg(long)]
    pub(crate) json: bool,
}
