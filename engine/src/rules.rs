//! Rules levels: versioned behaviour that lets two releases serve one group during a rolling upgrade.
//!
//! Every group starts at level 1. The controller raises the level once every node supports the next one: see
//! [`RaiseLevel`](crate::RaiseLevel). Code whose behaviour has changed checks [`Rules`], so a log is replayed under the
//! rules it was written with. `docs/engine/levels.md` explains how to change a rule, a command or a row.
//! Raising the level is the only data migration: stored rows are never rewritten in a new encoding.
//!
//! Raising a shard from level 1 or 2 temporarily decompresses all its archived showtimes. Raising it from level 3
//! touches no showtime, and later levels must not either. A queue's own copy of [`Rules`] therefore stops at level 3:
//! read newer rules from the group's state.
//!
//! [`LEVEL_MIN`] stays at 1, because the data of every release must keep opening. Checkpoints and backups below it
//! would be refused. Outside the engine, nothing knows the rules below [`LEVEL_SERVED_MIN`].

/// The version number of a set of rules. A group follows one level; a binary supports all levels up to its own.
pub type Level = u32;

/// The newest level that this binary supports.
pub const LEVEL_MAX: Level = 7;

/// The oldest level at which a group takes requests, and the oldest program that this one works with.
pub const LEVEL_SERVED_MIN: Level = 6;

/// The oldest level whose data this binary opens, and whose logs it replays.
pub(crate) const LEVEL_MIN: Level = 1;

/// Rejects a level that this binary no longer supports, because replaying its log would produce a different state.
pub fn check_not_outdated(level: Level) -> Result<(), String> {
    if level >= LEVEL_MIN {
        return Ok(());
    }
    Err(format!(
        "follows level {level}, but this binary supports only level {LEVEL_MIN} and above: \
         first upgrade to a version that supports both"
    ))
}

/// The differences between levels: one field for each changed rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rules {
    /// A buyer who gave up a ticket, missed the call or has bought gets a new ticket by joining again. Without this
    /// rule the old ticket is returned for ever.
    pub may_rejoin: bool,
    /// The refunded places of an order are recorded, so that their passes are shown as void.
    pub keeps_refunded: bool,
    /// The buyer of a hold is retained for a while after it ends, so that its existence is not revealed to other users.
    pub keeps_holders: bool,
    /// Abandoned tickets are excluded from the number of buyers ahead and from the measured admission rate.
    pub skips_leavers: bool,
    /// If a draw sets no time for joining, buyers can join at once. Without this rule nobody can join before the
    /// opening, and nothing is drawn.
    pub draws_join_at_once: bool,
    /// A closed queue can be opened again, and tickets that waited in it are shown as closed, not as waiting.
    pub may_reopen: bool,
    /// Seat adjacency follows coordinates. Without this rule it follows the order in the plan.
    pub seats_by_place: bool,
    /// The entrants of a draw are published as an event as soon as they are fixed, before the randomness exists.
    pub tells_entrants: bool,
    /// Refunds are scheduled one at a time. Each gets a fixed id before it is requested from the payment provider.
    pub plans_refunds: bool,
    /// A row may have no name: its seats are labelled by section and number.
    pub rows_may_be_unnamed: bool,
    /// The plan of a venue may block a seat from the start.
    pub plans_keep_seats_back: bool,
    /// The calls of a queue are recorded over time, see [`Calls`](crate::Calls).
    pub counts_calls: bool,
    /// Admitted buyers who are idle and hold nothing stop counting against capacity.
    pub notices_absence: bool,
    /// A buyer who missed the call gets the old ticket back by joining again, and is called before the others.
    pub keeps_missed_places: bool,
    /// The queue calls no more buyers than there are free seats.
    pub calls_for_free_seats: bool,
    /// Buyers' deadlines are extended by the time for which the group had no leader.
    pub outages_stop_time: bool,
    /// Unblocking seats returns their previous blocks, so that it can be undone.
    pub tells_unblocked: bool,
    /// A session with an active hold is extended automatically, up to its maximum length.
    pub holds_keep_sessions: bool,
    /// A draw cannot open before its announced time. The group records when entry to the draw closed, and whether the
    /// opening was brought forward.
    pub draws_on_time: bool,
    /// In a FIFO queue, buyers who join in the first minute get random positions.
    pub draws_first_joiners: bool,
    /// The deadlines of called and admitted buyers are paused while the queue is closed. A queue that was closed before
    /// its opening waits for that opening when reopened.
    pub closing_stops_time: bool,
    /// Undoing an early opening revokes calls, sessions and unpaid seats, and restores the scheduled start of joining.
    pub undoes_early_calls: bool,
    /// A venue has one showtime at a time, unless the organiser names the others: see
    /// [`ScheduleOverlapping`](crate::ScheduleOverlapping).
    pub one_show_at_a_time: bool,
    /// An area may have zero capacity. Without this rule the minimum is 1.
    pub areas_may_be_full: bool,
    /// Length limits on user-entered text, such as titles and names, count characters. Without this rule they count
    /// bytes.
    pub counts_characters: bool,
    /// A stalled queue reports a rate of zero, and its wait estimates grow by the length of the stall. Without this
    /// rule earlier calls keep the estimates low.
    pub tells_standstill: bool,
    /// Queue tickets that held seats are recorded, for [`Demand`](crate::Demand).
    pub counts_choices: bool,
    /// Refunds with their reasons, and changes of address and name, are recorded with their order.
    pub keeps_order_notes: bool,
    /// While a queue is stalled because no public seat is free, channel seats can be held without a queue ticket.
    pub codes_pass_full_lines: bool,
    /// A late payment is refunded if its order was cancelled or its sale has closed. Without this rule it buys the
    /// seats if they are still free.
    pub ends_are_final: bool,
    /// The last eighth of the groups is left free for high-demand sales. Other showtimes go there only if all other
    /// groups are full.
    pub leaves_groups_free: bool,
    /// A refund that waits for staff or for a dispute is polled again only after its order's money has changed.
    pub parks_refunds: bool,
    /// Events report disputes, external refunds, refunds that need staff, and tickets withdrawn without a refund.
    pub reports_payment_problems: bool,
    /// An event reminds a buyer of an unpaid bank transfer before its deadline.
    pub reminds_of_transfers: bool,
    /// Erasure also removes the memos of bank transfers and manual refunds, and the reasons for refunds.
    pub erases_memos: bool,
    /// Erasure finds every spelling of an address, and also removes it from order histories and queue contacts.
    pub erases_mentions: bool,
    /// Each order records when it last changed. Events report voided passes, refunded orders and changed buyers.
    pub tracks_order_changes: bool,
    /// An account keeps its passkeys' credential ids and its former addresses.
    pub keeps_account_details: bool,
    /// The email about a change of an account's credentials says what has changed.
    pub names_security_changes: bool,
    /// An order that awaits a bank transfer gets the organiser's messages, and its bank details can be sent again.
    pub emails_unpaid_transfers: bool,
    /// The recipients of each message from an organiser are counted.
    pub counts_message_recipients: bool,
    /// The limit per email address also applies when the address of an unpaid order changes.
    pub limits_changed_addresses: bool,
    /// A sale that is reopened after its closing time closes when the show starts.
    pub reopens_until_start: bool,
    /// Presence, head counts and conflicts follow the times of the scans, and not the order in which they were synced.
    pub orders_scans_by_time: bool,
    /// A seat that an order loses while its guest is inside is blocked.
    pub blocks_occupied_seats: bool,
    /// After a restore, order numbers and the generations of entry codes skip ahead by a random amount.
    pub skips_after_restores: bool,
    /// Buyers on the waitlist are told of a new date or a cancellation, which also ends their offers.
    pub informs_waitlists: bool,
    /// An exchange applies the order's promo code again. Without this rule it inherits the old discount as an amount.
    pub reprices_exchanges: bool,
    /// Each order records what the counter gave away, and which lines each refund took back.
    pub keeps_order_accounts: bool,
    /// A reversed transfer always leaves the order its seats, and the recipients of its passes are told.
    pub reversals_keep_seats: bool,
    /// Documents and sold tickets keep their content, and every surcharge gets a receipt.
    pub freezes_documents: bool,
    /// A typed promo code also matches without its dashes and invisible characters.
    pub folds_promo_codes: bool,
    /// A closed sale keeps its waitlist until the show starts, unless it was cancelled or replaced.
    pub keeps_waitlists: bool,
    /// An order from a waitlist offer can be paid at least until the offer would have expired.
    pub keeps_offer_deadlines: bool,
    /// A seat map may have the outlines of its stage and its areas.
    pub plans_have_shapes: bool,
    /// The best seats include a restricted view only if no others are as close together.
    pub avoids_restricted_views: bool,
    /// A seat map may have removed and added seats.
    pub corrects_plans: bool,
    /// Scanner keys have a limit of their own, apart from other API keys.
    pub counts_scanners_apart: bool,
    /// A change of an event's profile is reported as an update of the event.
    pub reports_event_profiles: bool,
    /// In new sales, the spellings of one Gmail address are one person: see
    /// [`AddressKey::of_inbox`](crate::AddressKey::of_inbox).
    pub folds_gmail_dots: bool,
    /// In new sales, the positions of those who left before the draw are computed right after it. Without this rule
    /// they count as people ahead until enough admission steps have run.
    pub places_leavers_at_once: bool,
    /// The places of a category whose last entry day has ended are withheld from sale, and nobody can pay for them.
    pub withholds_ended_days: bool,
    /// A replacement stays in the group of the sale that it replaces, and takes over that sale's quotas.
    pub keeps_replacements_together: bool,
    /// A marketing consent ends when its order gets another address.
    pub ties_consent_to_address: bool,
    /// An access code moves to another buyer until its holder has a place, a hold, a waitlist entry or an order.
    pub moves_unused_codes: bool,
    /// Order numbers also skip ahead after a restore if the group had no events in the backup.
    pub skips_in_unused_groups: bool,
    /// There are tours, and the limits on access codes and on buyers who have passed a gate are high enough for them.
    pub has_tours: bool,
    /// [`OrganisationId::SITE`](crate::OrganisationId::SITE) can have settings.
    pub has_site_settings: bool,
    /// A write-off records its time. Without this rule it is dated by the recall that caused it.
    pub dates_write_offs: bool,
    /// Each counter entry records its reductions, and the cash that its order had before.
    pub details_counter_entries: bool,
    /// The counter payment of a reservation can be voided.
    pub voids_counter_payments: bool,
    /// A later exchange neither charges a waived difference nor pays it out.
    pub carries_waivers: bool,
    /// Entries about reading entry codes can push out at most half of an audit log.
    pub limits_logged_reads: bool,
    /// A new email address replaces an order's link and entry codes. New codes also end the buyer's pending transfers,
    /// and are emailed to the buyer.
    pub reissues_tickets: bool,
    /// A buyer can correct the email address only of an unpaid order, and only a few times.
    pub limits_buyers_corrections: bool,
    /// The spellings of one Gmail address are one person in every sale, however old.
    pub folds_gmail_dots_everywhere: bool,
    /// A payment for a place whose last entry day has ended buys nothing, and is due for a refund.
    pub refunds_ended_days: bool,
    /// The orders of a released access code count towards the limit of its next holder.
    pub counts_released_orders: bool,
    /// An API key stops working when its creator loses the right to create it.
    pub ties_keys_to_members: bool,
    /// An audit entry about an API key says whether the key is a scanner's.
    pub audits_scanners: bool,
    /// Replacing a sale, or cancelling a closed one, ends its waitlist at once. Without this rule, it stays for ever if the
    /// queue has called nobody.
    pub ends_abandoned_waitlists: bool,
    /// A place without a chosen ticket type gets the current tier. Without this rule it has the full price.
    pub applies_tiers: bool,
    /// A phase that begins is remembered, so that a copy of the sale can have it too.
    pub keeps_past_phases: bool,
    /// A replacement stays in its predecessor's group, or is refused. Without this rule, it can lose codes and counts.
    pub pins_replacements: bool,
    /// A running promo code that gets an end in the past is remembered as ended, so that a copy of the sale does not revive it.
    pub keeps_ended_promo_codes: bool,
    /// Orders store their sale changes. A sale counts no earlier than its last instalment, and an undone transfer on its own day.
    pub dates_movements: bool,
    /// An unconfirmed account can ask for another address. Its first address then gets no more links.
    pub corrects_unconfirmed_addresses: bool,
    /// A request for a magic link to an unconfirmed address repeats the confirmation email.
    pub repeats_confirmations: bool,
    /// Registrations and changes of address have their own email quota, apart from magic links and password resets.
    pub separates_email_quotas: bool,
    /// A ballot's entrants are told of their entry, a moved draw and a cancelled date.
    pub informs_entrants: bool,
    /// A ballot without a chosen end ends when its last date starts. It takes entries only while a date is on sale, and
    /// shows no deadline after the end of the dates' sale.
    pub ballots_follow_dates: bool,
    /// A ballot has its own queue message. Without this rule it shares that of its tour.
    pub ballots_have_messages: bool,
    /// Another account can enter a ballot with the address of a closed one.
    pub frees_entrants_addresses: bool,
    /// Reserved wheelchair spaces, and the places that a ballot has promised to its winners, are not open to other buyers.
    pub checks_supply: bool,
    /// A cancellation releases the showtime's baskets, and its places stop counting against a tour's limit at once.
    pub releases_cancelled_baskets: bool,
    /// A tour's waitlists follow the draw. Every waitlist follows the supply, the limit per address and ended days, and skips
    /// an entry whose buyer has another offer. Without this rule, such an entry can end.
    pub ranks_waitlists: bool,
    /// The email address of an ended waitlist entry is kept until a relay can have told its buyer.
    pub emails_ended_entries: bool,
    /// No two rounds of a tour open together, and none opens once the last date has started.
    pub checks_round_times: bool,
    /// A round that ends for good stores why. Without this rule, it is a closed round without a record of its closing.
    pub stores_round_ends: bool,
    /// In new tours, the dates follow the tour's limit, and the uses of a promo code count on all dates together.
    pub shares_tour_limits: bool,
    /// A new sale goes to the group with the least coming demand, and tours reserve room in their group. Without this rule,
    /// it goes to the group with the fewest unarchived showtimes and drafts.
    pub spreads_by_demand: bool,
    /// Only performances count towards a shard's limit on showtimes, as in the directory. Without this rule, rounds, runs
    /// and rehearsals can fill a shard that the directory still chooses.
    pub limits_performances_apart: bool,
    /// An organisation cannot get the name of another one. Creating it again returns the one that exists.
    pub has_unique_organisation_names: bool,
    /// A tour's round records when it reached each position, and the earlier ticket of a buyer who joins again.
    pub records_place_history: bool,
    /// An admission step computes fewer positions of tickets that left before the draw, because an exclusion can end many.
    pub shortens_placing_steps: bool,
}

impl Rules {
    /// The rules of a level.
    pub const fn at(level: Level) -> Self {
        let is_second = level >= 2;
        let is_third = level >= 3;
        let is_fourth = level >= 4;
        let is_fifth = level >= 5;
        let is_sixth = level >= 6;
        let is_seventh = level >= 7;
        Self {
            may_rejoin: is_second,
            keeps_refunded: is_second,
            keeps_holders: is_second,
            skips_leavers: is_second,
            draws_join_at_once: is_second,
            may_reopen: is_second,
            seats_by_place: is_second,
            tells_entrants: is_second,
            plans_refunds: is_second,
            rows_may_be_unnamed: is_second,
            plans_keep_seats_back: is_second,
            counts_calls: is_second,
            notices_absence: is_third,
            keeps_missed_places: is_third,
            calls_for_free_seats: is_third,
            outages_stop_time: is_third,
            tells_unblocked: is_third,
            holds_keep_sessions: is_third,
            draws_on_time: is_third,
            draws_first_joiners: is_third,
            closing_stops_time: is_third,
            undoes_early_calls: is_third,
            one_show_at_a_time: is_third,
            areas_may_be_full: is_third,
            counts_characters: is_third,
            tells_standstill: is_third,
            counts_choices: is_third,
            keeps_order_notes: is_third,
            codes_pass_full_lines: is_third,
            ends_are_final: is_third,
            leaves_groups_free: is_third,
            parks_refunds: is_fourth,
            reports_payment_problems: is_fourth,
            reminds_of_transfers: is_fourth,
            erases_memos: is_fourth,
            erases_mentions: is_fourth,
            tracks_order_changes: is_fourth,
            keeps_account_details: is_fourth,
            names_security_changes: is_fourth,
            emails_unpaid_transfers: is_fourth,
            counts_message_recipients: is_fourth,
            limits_changed_addresses: is_fourth,
            reopens_until_start: is_fifth,
            orders_scans_by_time: is_fifth,
            blocks_occupied_seats: is_fifth,
            skips_after_restores: is_fifth,
            informs_waitlists: is_fifth,
            reprices_exchanges: is_fifth,
            keeps_order_accounts: is_fifth,
            reversals_keep_seats: is_fifth,
            freezes_documents: is_fifth,
            folds_promo_codes: is_fifth,
            keeps_waitlists: is_fifth,
            keeps_offer_deadlines: is_fifth,
            plans_have_shapes: is_seventh,
            avoids_restricted_views: is_seventh,
            corrects_plans: is_fifth,
            counts_scanners_apart: is_fifth,
            reports_event_profiles: is_fifth,
            folds_gmail_dots: is_sixth,
            places_leavers_at_once: is_sixth,
            withholds_ended_days: is_sixth,
            keeps_replacements_together: is_sixth,
            ties_consent_to_address: is_sixth,
            moves_unused_codes: is_sixth,
            skips_in_unused_groups: is_sixth,
            has_tours: is_sixth,
            has_site_settings: is_sixth,
            dates_write_offs: is_sixth,
            details_counter_entries: is_sixth,
            voids_counter_payments: is_sixth,
            carries_waivers: is_sixth,
            limits_logged_reads: is_sixth,
            reissues_tickets: is_seventh,
            limits_buyers_corrections: is_seventh,
            folds_gmail_dots_everywhere: is_seventh,
            refunds_ended_days: is_seventh,
            counts_released_orders: is_seventh,
            ties_keys_to_members: is_seventh,
            audits_scanners: is_seventh,
            ends_abandoned_waitlists: is_seventh,
            applies_tiers: is_seventh,
            keeps_past_phases: is_seventh,
            pins_replacements: is_seventh,
            keeps_ended_promo_codes: is_seventh,
            dates_movements: is_seventh,
            corrects_unconfirmed_addresses: is_seventh,
            repeats_confirmations: is_seventh,
            separates_email_quotas: is_seventh,
            informs_entrants: is_seventh,
            ballots_follow_dates: is_seventh,
            ballots_have_messages: is_seventh,
            frees_entrants_addresses: is_seventh,
            checks_supply: is_seventh,
            releases_cancelled_baskets: is_seventh,
            ranks_waitlists: is_seventh,
            emails_ended_entries: is_seventh,
            checks_round_times: is_seventh,
            stores_round_ends: is_seventh,
            shares_tour_limits: is_seventh,
            spreads_by_demand: is_seventh,
            limits_performances_apart: is_seventh,
            has_unique_organisation_names: is_seventh,
            records_place_history: is_seventh,
            shortens_placing_steps: is_seventh,
        }
    }

    /// Returns these rules with all rules introduced after level 3 disabled.
    pub(crate) fn up_to_level_3(self) -> Self {
        if self == Self::at(1) || self == Self::at(2) { self } else { Self::at(3) }
    }
}

/// The lowest level that a command needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Needs {
    /// The level required of the group. Below it, the command is refused before it enters the log.
    pub group: Level,
    /// The level required of every binary that applies the command.
    pub program: Level,
}

impl Needs {
    /// The requirement of a command introduced at `level`.
    pub const fn level(level: Level) -> Self {
        Self { group: level, program: level }
    }
}

/// The kind of permanent state that a command adds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Growth {
    /// A venue, an event, a draft, a showtime or a picture.
    Catalogue,
    /// A queue ticket.
    Line,
}
