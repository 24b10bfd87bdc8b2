//! Stand-ins for Stripe and Mollie.
