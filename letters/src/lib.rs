//! What buyers are sent: passes, links, files and mails, made from what the cluster knows.
