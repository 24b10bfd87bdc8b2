//! RabbitMQ with one exchange and one quorum queue.

use super::{BrokerServer, Held, MESSAGE_LEN_MAX};
use crate::faults::Trouble;
use crate::process::{Process, find_program, free_port, wait_until};
use crate::proxy::Proxy;
use amqprs::channel::{
    BasicGetArguments, Channel, ExchangeDeclareArguments, QueueBindArguments, QueueDeclareArguments,
    QueueUnbindArguments,
};
use amqprs::connection::{Connection, OpenConnectionArguments};
use amqprs::{FieldTable, FieldValue};
use std::path::Path;
use std::process::Command;
use tempfile::TempDir;
use tokio::sync::Mutex;

const EXCHANGE: &str = "vestibule";
const QUEUE: &str = "events";
/// A zero-capacity queue that replaces the normal queue to simulate a full broker.
const FULL_QUEUE: &str = "full";
/// One scheduler that never spins, small tables, and the Erlang port on loopback.
const ERLANG_FLAGS: &str = "+S 1:1 +SDcpu 1:1 +SDio 2 +sbwt none +sbwtdcpu none +sbwtdio none +P 32768 +Q 1024 \
                            -start_epmd false -kernel inet_dist_use_interface {127,0,0,1}";

/// A RabbitMQ whose exchange `vestibule` routes everything to a queue. An envelope is the routing key, the id, the content
/// type and the delivery mode.
pub struct Rabbit {
    channel: Channel,
    _connection: Connection,
    /// The messages consumed so far.
    taken: Mutex<Vec<Held>>,
    proxy: Proxy,
    is_full: bool,
    _processes: [Process; 2],
    _directory: TempDir,
}

impl Rabbit {
    /// Starts the broker if it is installed. This takes several seconds.
    pub async fn start() -> Option<Self> {
        // The script of the same name on `PATH` would switch to the system's user and directories.
        let program = find_program("/usr/lib/rabbitmq/bin/rabbitmq-server", "Debian's package is rabbitmq-server")?;
        let epmd = find_program("epmd", "it comes with Erlang")?;
        let directory = TempDir::new().expect("a directory can be made");
        let port = free_port();
        let processes = run(&program, &epmd, directory.path(), port).await;

        let arguments = OpenConnectionArguments::new("127.0.0.1", port, "vestibule", "sesame");
        let connection = wait_until("RabbitMQ lets us in", || async { Connection::open(&arguments).await.ok() }).await;
        let channel = connection.open_channel(None).await.expect("a channel opens");
        let exchange = ExchangeDeclareArguments::new(EXCHANGE, "topic").durable(true).finish();
        channel.exchange_declare(exchange).await.expect("the exchange can be made");
        declare(&channel, QUEUE, [("x-queue-type", "quorum".into())]).await;
        declare(&channel, FULL_QUEUE, [("x-max-length", FieldValue::I(0)), ("x-overflow", "reject-publish".into())])
            .await;
        channel.queue_bind(QueueBindArguments::new(QUEUE, EXCHANGE, "#")).await.expect("the queue can be bound");
        Some(Self {
            channel,
            _connection: connection,
            taken: Mutex::default(),
            proxy: Proxy::start(port).await,
            is_full: false,
            _processes: processes,
            _directory: directory,
        })
    }
}

impl BrokerServer for Rabbit {
    fn port(&self) -> u16 {
        self.proxy.port()
    }

    fn settings_toml(&self, port: u16) -> String {
        let login = "user = \"vestibule\"\npassword = \"sesame\"";
        format!("kind = \"rabbitmq\"\nurl = \"amqp://127.0.0.1:{port}\"\nexchange = \"{EXCHANGE}\"\n{login}\n")
    }

    async fn trouble(&mut self, trouble: Option<Trouble>) {
        if self.is_full != (trouble == Some(Trouble::Full)) {
            self.is_full = !self.is_full;
            let (old, new) = if self.is_full { (QUEUE, FULL_QUEUE) } else { (FULL_QUEUE, QUEUE) };
            self.channel.queue_bind(QueueBindArguments::new(new, EXCHANGE, "#")).await.expect("the queue can be bound");
            self.channel
                .queue_unbind(QueueUnbindArguments::new(old, EXCHANGE, "#"))
                .await
                .expect("the queue can be unbound");
        }
        self.proxy.trouble(trouble);
    }

    async fn held(&self) -> Vec<Held> {
        let mut taken = self.taken.lock().await;
        let next = BasicGetArguments::new(QUEUE).no_ack(true).finish();
        while let Some((got, properties, body)) = self.channel.basic_get(next.clone()).await.expect("the queue answers")
        {
            let [id, kind] =
                [properties.message_id(), properties.content_type()].map(|text| text.map_or("-", |text| text));
            let envelope = format!("{} {id} {kind} {}", got.routing_key(), properties.delivery_mode().unwrap_or(0));
            taken.push(Held { envelope, body });
        }
        taken.clone()
    }
}

async fn run(program: &Path, epmd: &Path, directory: &Path, port: u16) -> [Process; 2] {
    // Start our own `epmd`. Otherwise RabbitMQ would leave one running that listens on all interfaces.
    let epmd_port = free_port();
    let epmd_settings = [("ERL_EPMD_ADDRESS", "127.0.0.1".to_owned()), ("ERL_EPMD_PORT", epmd_port.to_string())];
    let mut epmd = Process::spawn(Command::new(epmd).envs(epmd_settings.clone()), &directory.join("epmd.log"));
    epmd.wait_for_port(epmd_port).await;

    let config = format!(
        "[{{rabbit, [{{tcp_listeners, [{{\"127.0.0.1\", {port}}}]}}, {{max_message_size, {MESSAGE_LEN_MAX}}},
                     {{default_user, <<\"vestibule\">>}}, {{default_pass, <<\"sesame\">>}}]}}].\n"
    );
    // Erlang's own format is read much faster than `rabbitmq.conf`.
    std::fs::write(directory.join("rabbitmq.config"), config).expect("the file can be written");
    let mut command = Command::new(program);
    command.current_dir(directory).env("HOME", directory).envs(epmd_settings).envs([
        ("RABBITMQ_NODENAME", "rabbit@localhost"),
        ("RABBITMQ_DIST_PORT", &free_port().to_string()),
        ("RABBITMQ_SERVER_ERL_ARGS", ERLANG_FLAGS),
        // RabbitMQ starts a second Erlang for a moment, which must stay on loopback too.
        ("ERL_AFLAGS", "-kernel inet_dist_use_interface {127,0,0,1}"),
        ("RABBITMQ_LOGS", "-"),
        // This makes the script `exec` the server, so that dropping the process waits for the server to exit.
        ("RABBITMQ_ALLOW_INPUT", "true"),
        ("RABBITMQ_SERVER_START_ARGS", "-noinput"),
    ]);
    for (variable, name) in [
        ("RABBITMQ_CONFIG_FILE", "rabbitmq.config"),
        ("RABBITMQ_ADVANCED_CONFIG_FILE", "advanced.config"),
        ("RABBITMQ_CONF_ENV_FILE", "environment"),
        ("RABBITMQ_ENABLED_PLUGINS_FILE", "plugins"),
        ("RABBITMQ_MNESIA_BASE", "data"),
        ("RABBITMQ_LOG_BASE", "logs"),
    ] {
        command.env(variable, directory.join(name));
    }
    let mut server = Process::spawn(&mut command, &directory.join("log"));
    server.wait_for_port(port).await;
    [server, epmd]
}

async fn declare<const COUNT: usize>(channel: &Channel, queue: &str, arguments: [(&str, FieldValue); COUNT]) {
    let mut table = FieldTable::new();
    for (name, value) in arguments {
        table.insert(name.try_into().expect("the name is short"), value);
    }
    let queue = QueueDeclareArguments::durable_client_named(queue).arguments(table).finish();
    channel.queue_declare(queue).await.expect("the queue can be made");
}
