//! Sends mail by SMTP, and reads bounces by IMAP.
