//! Capacity limits and per-step work limits of the state machines.

/// Limits whose production values are too large for tests to reach. They are fixed when a state machine is created: no
/// command, setting or environment variable changes them.
///
/// All replicas of a group must use the same bounds, because most of them affect replies. Changing a bound in
/// [`PRODUCTION`](Self::PRODUCTION) therefore requires a new [level](crate::Rules).
///
/// Limits that tests can reach directly are constants next to the code that enforces them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Bounds {
    /// The maximum number of expired replies that one command evicts from the idempotency cache. This bounds latency.
    pub(crate) requests_evicted_max: u64,
    /// The number of entries at which a hash index is split into many tables.
    pub(crate) index_split_at: usize,
    /// The number of tables in a split index. Must be a power of two.
    pub(crate) index_tables: usize,
    /// The maximum number of showtimes that the directory assigns to a group, including archived ones.
    pub(crate) group_showtimes_max: usize,
    /// How many of those each coming tour reserves for its rounds and later dates.
    pub(crate) reserved_per_tour: usize,
    /// How many the coming tours of a group reserve at least, so that a single tour can get all its dates.
    pub(crate) reserved_for_tours_min: usize,

    /// The number of recent holds whose buyer is retained after the hold ends.
    pub(crate) past_holders_max: u64,
    /// A buyer may place as many orders per showtime as the per-buyer seat limit, plus this allowance for unpaid
    /// orders. All orders are retained, because any of them may receive a late payment.
    pub(crate) spare_orders_max: usize,
    /// The maximum number of successful payments and refunds listed on an order.
    pub(crate) payments_listed_max: usize,
    /// The maximum number of successful payments per order. Refunds have the same limit. Each success must be stored so
    /// that duplicate reports are recognised. Reaching this limit means that the provider is malfunctioning and needs
    /// investigation.
    pub(crate) successes_max: u64,
    /// The maximum number of transactions per order.
    pub(crate) transactions_max: usize,
    /// How many draw positions one admission step computes to locate tickets that left before the draw.
    pub(crate) look_ups_per_step: usize,
    /// The same under [`Rules::shortens_placing_steps`](crate::Rules::shortens_placing_steps).
    pub(crate) look_ups_per_short_step: usize,
    /// The number of people whom one step of an exclusion bars, refunds or readmits. This bounds latency.
    pub(crate) excluded_per_step: usize,
    /// The number of places that one step of an exclusion, or one page of a query, scans for a group. Eight places count
    /// as one order or card.
    pub(crate) places_scanned_max: usize,
    /// The maximum number of waiting entries on a showtime's waitlist.
    pub(crate) waitlist_len_max: usize,
    /// The maximum number of waitlist offers per step. This bounds latency.
    pub(crate) offers_per_step: usize,
    /// The batch size for expiring waitlist entries after the queue closes, and for removing contact details. This
    /// bounds latency.
    pub(crate) ended_per_step: usize,
    /// The number of orders refunded per step after a showtime is cancelled. This bounds latency.
    pub(crate) refunded_per_step: u64,
    /// The number of orders scanned per step of an announcement. This bounds latency.
    pub(crate) notified_per_step: u64,
    /// The number of pages of queue tickets deleted per step of a purge. This bounds latency.
    pub(crate) purged_pages_per_step: usize,
    /// The number of orders and holds deleted per step of a purge. This bounds latency.
    pub(crate) purged_orders_per_step: usize,
    /// The maximum number of queue contacts across all showtimes of a group.
    pub(crate) contacts_max: usize,
    /// How many winners a ballot calls ahead of the invitations that were sent.
    pub(crate) unsent_invitations_max: u64,
    /// The maximum size in bytes of dead-lettered deliveries.
    pub(crate) parked_len_max: usize,
    /// The maximum number of dead-lettered lanes.
    pub(crate) lanes_max: usize,
    /// The maximum number of lanes or messages that one command retries or drops, so that no command takes long.
    pub(crate) dead_letters_per_step: usize,
    /// The maximum number of attempts in a receiver's delivery log.
    pub(crate) delivery_attempts_max: usize,
    /// The maximum number of receivers with a delivery log.
    pub(crate) delivery_logs_max: usize,
    /// The maximum size in bytes of pictures that one organisation has in a group.
    pub(crate) organisation_pictures_len_max: usize,
    /// The maximum size in bytes of all pictures of a group.
    pub(crate) pictures_len_max: usize,
    /// The maximum number of orders scanned for one page of box office search results. The scan takes a few
    /// milliseconds.
    pub(crate) orders_scanned_max: usize,
    /// The work budget of one query step, in units of [`cost`](crate::incremental::cost): about half a millisecond,
    /// during which commands wait. The budget does not affect answers.
    pub(crate) query_step_cost_max: usize,

    /// The maximum number of organisations.
    pub(crate) organisations_max: usize,
    /// The maximum number of venues.
    pub(crate) venues_max: usize,
    /// The maximum number of versions of a venue's seat map.
    pub(crate) seat_map_versions_max: u32,
    /// The maximum number of events.
    pub(crate) events_max: usize,
    /// The maximum number of showtimes.
    pub(crate) showtimes_max: usize,
    /// The number of showtimes scanned for one page of start times.
    pub(crate) starts_scanned_max: usize,
    /// Unfinished jobs of one organisation.
    pub(crate) jobs_max: usize,
    /// The maximum number of drafts per organisation.
    pub(crate) drafts_max: usize,
    /// The maximum number of rooms.
    pub(crate) rooms_max: usize,
    /// The maximum number of rooms per organisation.
    pub(crate) organisation_rooms_max: usize,
    /// The maximum number of users.
    pub(crate) users_max: usize,
    /// The maximum number of roles per user.
    pub(crate) roles_max: usize,
    /// The maximum number of unused sign-in secrets.
    pub(crate) sign_ins_max: usize,
    /// The maximum number of nodes, removed ones included.
    pub(crate) nodes_max: usize,
    /// One in this many groups is left free for high-demand sales.
    pub(crate) groups_per_free: u32,
}

impl Bounds {
    /// The bounds used in production.
    pub(crate) const PRODUCTION: Self = Self {
        requests_evicted_max: 2_048,
        index_split_at: 16_384,
        index_tables: 1_024,
        group_showtimes_max: 10_000,
        reserved_per_tour: 20,
        reserved_for_tours_min: 100,
        past_holders_max: 50_000,
        spare_orders_max: 100,
        payments_listed_max: 100,
        successes_max: 10_000,
        transactions_max: 200,
        look_ups_per_step: 512,
        look_ups_per_short_step: 128,
        excluded_per_step: 32,
        places_scanned_max: 32_768,
        waitlist_len_max: 1_000_000,
        offers_per_step: 64,
        ended_per_step: 1_024,
        refunded_per_step: 64,
        notified_per_step: 256,
        purged_pages_per_step: 64,
        purged_orders_per_step: 256,
        contacts_max: 1_000_000,
        unsent_invitations_max: 500,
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
        jobs_max: 256,
        drafts_max: 200,
        rooms_max: 10_000,
        organisation_rooms_max: 50,
        users_max: 20_000_000,
        roles_max: 1_000,
        sign_ins_max: 10_000,
        nodes_max: 10_000,
        groups_per_free: 8,
    };

    /// Bounds small enough for short tests to reach.
    #[cfg(test)]
    pub(crate) const SMALL: Self = Self {
        requests_evicted_max: 4,
        index_split_at: 24,
        index_tables: 4,
        group_showtimes_max: 7,
        reserved_per_tour: 1,
        reserved_for_tours_min: 2,
        past_holders_max: 20,
        spare_orders_max: 10,
        payments_listed_max: 3,
        successes_max: 250,
        transactions_max: 5,
        look_ups_per_step: 4,
        look_ups_per_short_step: 4,
        excluded_per_step: 2,
        places_scanned_max: 16,
        waitlist_len_max: 500,
        offers_per_step: 3,
        ended_per_step: 3,
        refunded_per_step: 2,
        notified_per_step: 2,
        purged_pages_per_step: 1,
        purged_orders_per_step: 2,
        contacts_max: 6,
        unsent_invitations_max: 2,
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
        jobs_max: 3,
        drafts_max: 4,
        rooms_max: 3,
        organisation_rooms_max: 2,
        users_max: 6,
        roles_max: 3,
        sign_ins_max: 3,
        nodes_max: 8,
        groups_per_free: 4,
    };
}
