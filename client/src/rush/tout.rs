//! A simulated tout, whose many buyers share a network, a mail domain and a card, so that staff can practise on him.

use super::RushOptions;
use super::record::{OrderRecord, Record};
use serde::Serialize;
use std::fmt;
use std::net::{IpAddr, Ipv6Addr};

/// The most buyers that a tout can have: one for each /64 of his network.
pub const TOUT_BUYERS_MAX: u32 = 1 << 16;
/// A test card with a fingerprint.
pub(super) const CARD: &str = "tok_ok_tout";
pub(super) const MAIL_DOMAIN: &str = "tout.example";
/// A script is quicker than people: all his buyers arrive in this share of a ramp.
const RAMP_SHARE: f64 = 0.1;

impl RushOptions {
    /// The number of buyers, including the tout's.
    pub const fn all_buyers(&self) -> u32 {
        self.buyers.saturating_add(self.tout)
    }

    /// The tout's buyers are numbered after the fans, so that he changes no fan's script.
    pub(super) const fn is_tout(&self, buyer: u32) -> bool {
        self.buyers <= buyer && buyer < self.all_buyers()
    }

    /// The share of a ramp that has passed when this buyer arrives.
    pub(super) fn arrival_of(&self, buyer: u32) -> f64 {
        if self.is_tout(buyer) {
            RAMP_SHARE * f64::from(buyer - self.buyers) / f64::from(self.tout)
        } else {
            f64::from(buyer) / f64::from(self.buyers)
        }
    }

    /// The IP address that a buyer claims if there is a tout. Each fan has a /48 of `3fff::/20`, and the tout's buyers share
    /// `2001:db8:7::/48`. Both ranges are reserved for documentation.
    pub(super) fn address_of(&self, buyer: u32) -> Option<IpAddr> {
        if self.tout == 0 {
            return None;
        }
        let address = if self.is_tout(buyer) {
            Ipv6Addr::new(0x2001, 0xdb8, 7, (buyer - self.buyers) as u16, 0, 0, 0, 1)
        } else {
            Ipv6Addr::new(0x3fff, (buyer >> 16) as u16 & 0xfff, buyer as u16, 0, 0, 0, 0, 1)
        };
        Some(address.into())
    }
}

/// What the tout got, and whom exclusions have hit.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ToutStats {
    /// The number of his buyers.
    pub buyers: u32,
    /// The places that they took in the queue.
    pub places: u64,
    /// The orders that they paid.
    pub orders: u64,
    /// The tickets in those orders.
    pub tickets: u64,
    /// Those of the tickets that were not refunded by the end.
    pub tickets_kept: u64,
    /// His buyers whom an exclusion stopped before they had bought.
    pub stopped: u64,
    /// The other buyers whom an exclusion stopped, or whose order was refunded.
    pub fans_hit: u64,
}

impl ToutStats {
    /// `None` without a tout.
    pub(super) fn new(options: &RushOptions, record: &Record) -> Option<Self> {
        if options.tout == 0 {
            return None;
        }
        let (his_orders, other_orders): (Vec<&OrderRecord>, Vec<_>) =
            record.orders.iter().partition(|order| options.is_tout(order.buyer));
        let stopped = record.excluded.iter().filter(|&&buyer| options.is_tout(buyer)).count();
        let fans_refunded = other_orders.iter().filter(|order| order.refunded_seats().next().is_some()).count();
        Some(Self {
            buyers: options.tout,
            places: record.joins.iter().filter(|join| options.is_tout(join.buyer)).count() as u64,
            orders: his_orders.len() as u64,
            tickets: his_orders.iter().map(|order| order.seats.len() as u64).sum(),
            tickets_kept: his_orders.iter().map(|order| order.kept_seats().count() as u64).sum(),
            stopped: stopped as u64,
            fans_hit: (record.excluded.len() - stopped + fans_refunded) as u64,
        })
    }
}

impl fmt::Display for ToutStats {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { buyers, places, orders, tickets, tickets_kept, stopped, fans_hit } = self;
        writeln!(f, "  the tout's {buyers} buyers took {places} places, and paid {orders} orders for {tickets} seats")?;
        write!(
            f,
            "  he keeps {tickets_kept} seats; exclusions stopped {stopped} of his buyers, and hit {fans_hit} fans"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    fn options(buyers: u32, tout: u32) -> RushOptions {
        RushOptions { buyers, tout, ..RushOptions::new("showtime_1".into()) }
    }

    /// The number of different prefixes of this length among the buyers' addresses.
    fn prefixes(options: &RushOptions, buyers: std::ops::Range<u32>, len: u32) -> usize {
        let prefix = |buyer| match options.address_of(buyer) {
            Some(IpAddr::V6(address)) => address.to_bits() >> (128 - len),
            other => panic!("{other:?}"),
        };
        buyers.map(prefix).collect::<BTreeSet<_>>().len()
    }

    #[test]
    fn only_the_touts_buyers_share_a_network() {
        let options = options(70_000, 300);
        assert_eq!(prefixes(&options, 0..70_300, 48), 70_001);
        assert_eq!(prefixes(&options, 70_000..70_300, 48), 1);
        assert_eq!(prefixes(&options, 70_000..70_300, 64), 300, "no rate limit treats them as one address");
    }

    #[test]
    fn buyers_claim_no_address_without_a_tout() {
        assert_eq!(options(10, 0).address_of(3), None);
    }
}
