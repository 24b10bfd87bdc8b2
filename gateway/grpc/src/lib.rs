//! The gRPC API for partners.
