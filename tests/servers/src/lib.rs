//! Real mail servers and brokers for tests, and the troubles that they can have.
