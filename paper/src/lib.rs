//! Tickets as PDF, entry codes as pictures, and shows as calendar entries.
