//! Error messages for invalid broker settings.

use vestibule_brokers::{Broker, BrokerTable};

const NATS: &str = "kind = 'nats'\nurl = 'nats://localhost'\n";
const KAFKA: &str = "kind = 'kafka'\nservers = ['localhost:9092', '[::1]']\ntopic = 'events'\n";
const RABBITMQ: &str = "kind = 'rabbitmq'\nurl = 'amqps://localhost/'\nexchange = 'x'\nuser = 'u'\npassword = '4711'\n";

fn settings_error(table: &str) -> Option<String> {
    match toml::from_str::<BrokerTable>(table) {
        Ok(table) => {
            Broker::with_credentials(&table.connection, &table.credentials).err().map(|error| error.to_string())
        }
        Err(error) => Some(error.message().to_owned()),
    }
}

#[test]
fn disabled_broker_kind_names_its_cargo_feature() {
    for (table, feature, is_built_in) in [
        (NATS, "nats", cfg!(feature = "nats")),
        (KAFKA, "kafka", cfg!(feature = "kafka")),
        (RABBITMQ, "rabbitmq", cfg!(feature = "rabbitmq")),
    ] {
        let missing = format!("this program was built without {feature}: build it with `--features {feature}`");
        assert_eq!(settings_error(table), (!is_built_in).then_some(missing));
    }
}

#[cfg(all(feature = "nats", feature = "kafka", feature = "rabbitmq"))]
#[test]
fn errors_name_the_problem_without_leaking_secrets() {
    for (table, expected) in [
        (format!("{NATS}topic = 'events'"), "unknown field `topic`"),
        (format!("{NATS}subject = 'events.>'"), "`subject` must be words"),
        (format!("{NATS}password = '4711'"), "`user` and `password` must be set together"),
        (format!("{NATS}token = 4711"), "needs quotes"),
        (format!("{NATS}token = '4711'\nuser = 'u'\npassword = '4711'"), "`token` cannot be used with `user`"),
        (format!("{NATS}ca_file = 'Cargo.toml'"), "without TLS"),
        (NATS.replace("//", "//u:4711@"), "`url` must not contain credentials"),
        (NATS.replace("nats:", "http:"), "`url` must be nats://host:port or tls://host:port"),
        (KAFKA.replace("9092", "port"), "`servers` must list"),
        (KAFKA.replace("'localhost:9092', '[::1]'", ""), "`servers` must list"),
        (format!("{KAFKA}tls = true"), "`servers` cannot hold an IPv6 address"),
        (KAFKA.replace("events", "all events"), "`topic` must be"),
        (format!("{KAFKA}sasl = {{ mechanism = 'gssapi', user = 'u', password = '4711' }}"), "scram-sha-512"),
        (format!("{RABBITMQ}ca_file = 'missing.pem'"), "`ca_file` cannot be read"),
        (format!("{RABBITMQ}ca_file = 'Cargo.toml'"), "`ca_file` holds no certificate"),
        (format!("{RABBITMQ}cert_file = 'Cargo.toml'"), "`cert_file` and `key_file` must be set together"),
        (format!("{RABBITMQ}cert_file = 'Cargo.toml'\nkey_file = 'Cargo.toml'"), "`cert_file` holds no certificate"),
        (format!("{KAFKA}cert_file = 'Cargo.toml'\nkey_file = 'Cargo.toml'"), "without TLS"),
        (format!("{KAFKA}oauth_token_file = 'Cargo.toml'"), "`oauth_token_file` needs `tls`"),
        (format!("{KAFKA}nkey = '4711'"), "`nkey` does not apply"),
        (format!("{NATS}nkey = '4711'"), "`nkey` must be a seed"),
        (format!("{NATS}nkey = '4711'\ntoken = '4711'"), "`nkey` cannot be used with"),
        (format!("{NATS}credentials_file = 'Cargo.toml'"), "`credentials_file` must hold"),
        (NATS.replace("localhost", "localhost,tls://localhost"), "with the same scheme"),
        (RABBITMQ.replace("'x'", "''"), "`exchange` must have"),
        (RABBITMQ.replace("localhost/", "localhost/shop"), "`url` must be"),
    ] {
        let complaint = settings_error(&table).unwrap_or_default();
        assert!(complaint.contains(expected) && !complaint.contains("4711"), "{table}\n=> {complaint}");
    }
}

#[cfg(feature = "kafka")]
#[test]
fn kafka_sends_no_clear_password_to_another_machine_by_default() {
    let remote = KAFKA.replace("[::1]", "kafka.example");
    let login = |mechanism| format!("sasl = {{ mechanism = '{mechanism}', user = 'u', password = '4711' }}\n");
    let complaint = settings_error(&format!("{remote}{}", login("plain"))).unwrap_or_default();
    assert!(complaint.contains("`tls` must be set") && !complaint.contains("4711"), "{complaint}");
    for table in [
        format!("{KAFKA}{}", login("plain")),
        format!("{remote}{}", login("scram-sha-512")),
        format!("{remote}{}tls = true", login("plain")),
        format!("{remote}{}tls = false", login("plain")),
    ] {
        assert_eq!(settings_error(&table), None, "{table}");
    }
}
