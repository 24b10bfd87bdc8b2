//! How much a machine has room for, and how much it does in one step.

/// The bounds that a test could not reach in reasonable time if they were always those of the product. A machine gets
/// them when it is made and keeps them: no command, setting or environment variable changes them.
///
/// All replicas of a group must have the same bounds, because most of them decide what a command answers. So a bound in
/// [`PRODUCT`](Self::PRODUCT) is changed like a rule: from a new [level](crate::Rules) on.
///
/// A bound that tests can reach as it is stands beside the code that keeps it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Bounds {
    /// The most remembered requests that one command forgets, so that no command takes long, however many have expired.
    pub(crate) requests_evicted_max: u64,
    /// From this many entries on, an index is split into many tables.
    pub(crate) index_split_at: usize,
    /// The tables of a split index: a power of two.
    pub(crate) index_tables: usize,
    /// The most showtimes that a group ever has: archived ones stay. The directory assigns no more to it.
    pub(crate) group_showtimes_max: usize,

    /// For how many of the newest holds the buyer is remembered after the hold has ended.
    pub(crate) past_holders_max: u64,
    /// How many orders a buyer may place in a showtime beyond the seats that the sale allows: so many may end unpaid.
    /// All are kept, since a late payment may come for any.
    pub(crate) spare_orders_max: usize,
    /// The most successes that an order lists, of payments and refunds together.
    pub(crate) payments_listed_max: usize,
    /// The most payments of an order that succeed, and the most refunds. Money that moved has to be booked, and
    /// recognised when it is reported again. A provider that takes money for one order so often does not work as it
    /// should, and somebody has to find out.
    pub(crate) successes_max: u64,
    /// The most transactions of an order.
    pub(crate) transactions_max: usize,
    /// How many places of the draw one step of admission computes, to find those of tickets that were given up before
    /// the draw.
    pub(crate) look_ups_per_step: usize,
    /// The most entries of a showtime's waitlist that wait.
    pub(crate) waitlist_len_max: usize,
    /// The most offers that one step makes, so that no step takes long.
    pub(crate) offers_per_step: usize,
    /// The most waitlist entries that one step ends once the line is closed, and the most contacts that it removes, so that no step takes long.
    pub(crate) ended_per_step: usize,
    /// How many orders one step pays back once their showtime is called off, so that no step takes long.
    pub(crate) refunded_per_step: u64,
    /// How many orders one step of a circular looks at, so that no step takes long.
    pub(crate) notified_per_step: u64,
    /// The most contacts of people in line, in all showtimes of a group.
    pub(crate) contacts_max: usize,
    /// The most bytes of parked deliveries.
    pub(crate) parked_len_max: usize,
    /// The most parked lanes.
    pub(crate) lanes_max: usize,
    /// The most lanes or parcels that one command retries or drops, so that no command takes long.
    pub(crate) dead_letters_per_step: usize,
    /// The most tries in the log of a receiver.
    pub(crate) delivery_attempts_max: usize,
    /// The most receivers that have a log.
    pub(crate) delivery_logs_max: usize,
    /// The most bytes of pictures that one organisation has in a group.
    pub(crate) organisation_pictures_len_max: usize,
    /// The most bytes of all pictures of a group.
    pub(crate) pictures_len_max: usize,
    /// How many orders are searched for one page of the box office: some milliseconds of work.
    pub(crate) orders_scanned_max: usize,
    /// What a query does in one look at the state, in the units of [`cost`](crate::look::cost): about half a
    /// millisecond of work. Commands wait meanwhile. It decides no answer.
    pub(crate) query_step_cost_max: usize,

    /// The most organisations.
    pub(crate) organisations_max: usize,
    /// The most venues.
    pub(crate) venues_max: usize,
    /// The most versions of a venue's seat map.
    pub(crate) seat_map_versions_max: u32,
    /// The most events.
    pub(crate) events_max: usize,
    /// The most showtimes.
    pub(crate) showtimes_max: usize,
    /// How many showtimes are looked at for one page of their starts.
    pub(crate) starts_scanned_max: usize,
    /// The most drafts of an organisation.
    pub(crate) drafts_max: usize,
    /// The most users.
    pub(crate) users_max: usize,
    /// The most roles of a user.
    pub(crate) roles_max: usize,
    /// The most unused sign-ins.
    pub(crate) sign_ins_max: usize,
    /// The most nodes, removed ones included.
    pub(crate) nodes_max: usize,
    /// Of so many groups, one is left free for hot sales.
    pub(crate) groups_per_free: u32,
}

impl Bounds {
    /// Those of every machine that the product runs.
    pub(crate) const PRODUCTION: Self = Self {
        requests_evicted_max: 2_048,
        index_split_at: 16_384,
        index_tables: 1_024,
        group_showtimes_max: 10_000,
        past_holders_max: 50_000,
        spare_orders_max: 100,
        payments_listed_max: 100,
        successes_max: 10_000,
        transactions_max: 200,
        look_ups_per_step: 512,
        waitlist_len_max: 1_000_000,
        offers_per_step: 64,
        ended_per_step: 1_024,
        refunded_per_step: 64,
        notified_per_step: 256,
        contacts_max: 1_000_000,
        parked_len_max: 64 << 20,
        lanes_max: 50_000,
        dead_letters_per_step: 2_048,
        delivery_attempts_max: 100,
        delivery_logs_max: 500,
        organisation_pictures_len_max: 16 << 20,
        pictures_len_max: 128 << 20,
        orders_scanned_max: 50_000,
        query_step_cost_max: 4_096,
        organisations_max: 100_000,
        venues_max: 100_000,
        seat_map_versions_max: 1_000,
        events_max: 1_000_000,
        showtimes_max: 1_000_000,
        starts_scanned_max: 4_096,
        drafts_max: 200,
        users_max: 20_000_000,
        roles_max: 1_000,
        sign_ins_max: 10_000,
        nodes_max: 10_000,
        groups_per_free: 8,
    };

    /// So small that short tests reach them all.
    #[cfg(test)]
    pub(crate) const SMALL: Self = Self {
        requests_evicted_max: 4,
        index_split_at: 24,
        index_tables: 4,
        group_showtimes_max: 7,
        past_holders_max: 20,
        spare_orders_max: 10,
        payments_listed_max: 3,
        successes_max: 250,
        transactions_max: 5,
        look_ups_per_step: 4,
        waitlist_len_max: 500,
        offers_per_step: 3,
        ended_per_step: 3,
        refunded_per_step: 2,
        notified_per_step: 2,
        contacts_max: 6,
        parked_len_max: 4 << 10,
        lanes_max: 4,
        dead_letters_per_step: 2,
        delivery_attempts_max: 3,
        delivery_logs_max: 2,
        organisation_pictures_len_max: 4 << 10,
        pictures_len_max: 7 << 10,
        orders_scanned_max: 5,
        query_step_cost_max: 7,
        organisations_max: 6,
        venues_max: 6,
        seat_map_versions_max: 4,
        events_max: 8,
        showtimes_max: 12,
        starts_scanned_max: 3,
        drafts_max: 4,
        users_max: 6,
        roles_max: 3,
        sign_ins_max: 3,
        nodes_max: 8,
        groups_per_free: 4,
    };
}
