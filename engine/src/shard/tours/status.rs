//! What queries show of a tour. A date shows the queue of the current round, and a round shows the seats of all dates.

use crate::shard::Shard;
use crate::shard::showtime::Showtime;
use crate::{
    BuyerView, CategoryCounts, CategoryId, DateStatus, PriceList, QueueState, RoundStatus, Sale, ShowtimeId, Timestamp,
    TourId, TourStatus, TypeSettings, UserId,
};

impl Shard {
    /// The settings that apply to a showtime's buyers.
    pub(in crate::shard) fn sale_of(&self, showtime: &Showtime) -> Sale {
        showtime.sale().with_queue_of(self.queue(self.queue_of(showtime.id)).sale())
    }

    /// The showtime whose prices a status shows. A round has those of its date if only one is on sale.
    pub(in crate::shard) fn priced_showtime<'a>(&'a self, showtime: &'a Showtime) -> &'a Showtime {
        let Some(tour) = self.tour_of_round(showtime.id) else { return showtime };
        let mut dates = self.dates_on_sale(tour);
        match (dates.next(), dates.next()) {
            (Some(date), None) => date,
            _ => showtime,
        }
    }

    /// The counts by category. A round with several dates has one category without a name or a price.
    pub(in crate::shard) fn availability_of(&self, showtime: &Showtime) -> Vec<CategoryCounts> {
        let showtime = self.priced_showtime(showtime);
        let Some(tour) = self.tour_of_round(showtime.id) else { return showtime.category_counts() };
        let price = showtime.zero_amount();
        let mut sum = CategoryCounts {
            category: CategoryId(0),
            name: String::new(),
            price,
            available: 0,
            held: 0,
            sold: 0,
            blocked: 0,
        };
        for counts in self.dates_on_sale(tour).flat_map(Showtime::category_counts) {
            sum.available = sum.available.saturating_add(counts.available);
            sum.held = sum.held.saturating_add(counts.held);
            sum.sold = sum.sold.saturating_add(counts.sold);
            sum.blocked = sum.blocked.saturating_add(counts.blocked);
        }
        vec![sum]
    }

    /// A buyer's holds and orders. For a round, they are those of all dates, and `taken` counts against the tour's limit.
    pub(in crate::shard) fn buyer_view(&self, showtime: &Showtime, user: UserId) -> BuyerView {
        let mut view = BuyerView::default();
        for buyer in self.sales_of_queue(showtime.id).filter_map(|sale| sale.buyers.get(&user)) {
            view.holds.extend(buyer.holds.iter());
            view.orders.extend(&buyer.orders);
        }
        view.holds.sort_unstable();
        view.orders.sort_unstable();
        view.taken = match self.tour_of_round(showtime.id) {
            Some(tour) => self.taken_in_tour(tour, user),
            None => showtime.taken_by(user).saturating_add(self.taken_in_former_sales(showtime.id, user)),
        };
        view
    }

    /// The dates show the supply of `queue`.
    pub(in crate::shard) fn tour_status(&self, tour: TourId, queue: crate::QueueId, now: Timestamp) -> TourStatus {
        let stored = &self.tours.all[&tour];
        let rounds = self.named_rounds(tour).map(|(id, name)| self.round_status(id, name));
        TourStatus {
            tour,
            limit: stored.limit,
            has_review: self.review.tours.contains_key(&tour),
            excluded_places: self.excluded_places(tour),
            current_round: self.current_round(tour),
            rounds: rounds.collect(),
            dates: self
                .dates_on_sale(tour)
                .zip(self.supply_by_date(tour, queue))
                .map(|(date, supply)| self.date_status(date, supply, now))
                .collect(),
        }
    }

    fn round_status(&self, round: ShowtimeId, name: &str) -> RoundStatus {
        let live = self.showtimes.unclosed(round..=round).next();
        let taken = self.tours.round_places.taken(round.own_queue(), None);
        RoundStatus {
            round,
            name: name.to_owned(),
            state: live.map_or(QueueState::Closed, |it| it.queue.head.state),
            is_superseded: live.is_none() && self.showtimes[&round].is_superseded(),
            gate: self.gate_of(round.own_queue()),
            prequeue_at: live.and_then(|it| it.sale().prequeue_at),
            opens_at: live.and_then(|it| it.sale().opens_at),
            ballot: self.ballot_status(round),
            cap: self.cap_of(round.own_queue()),
            taken: taken.held + taken.sold,
        }
    }

    fn date_status(&self, date: &Showtime, supply: crate::Supply, now: Timestamp) -> DateStatus {
        let counts = date.category_counts();
        let options = self.selling_options(date.id);
        let types = TypeSettings::list(self.pricing.types_of(date.id), &options, &self.tier_choices_of(date.id));
        DateStatus {
            showtime: date.id,
            supply,
            prices: PriceList::new(&counts, &types, &options, now).range(&counts),
            seats_per_buyer_max: date.sale().seats_per_buyer_max,
            has_waitlist: date.sale().waitlist,
            pass_rules: self.pass_rules(date.id),
        }
    }
}
