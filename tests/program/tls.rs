//! Mutual TLS: authentication and authorisation by certificate.

use crate::support::{Cluster, clean_report, eventually, http_request, refusal, vestibule};
use futures::StreamExt;
use rcgen::{BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair};
use serde_json::Value;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use time::OffsetDateTime;
use tonic::transport::{Certificate, Channel, ClientTlsConfig, Endpoint, Identity};
use tonic::{Code, Request, Status};
use vestibule_cluster::tls::{Tls, TlsConnector, TlsError, node_name};
use vestibule_cluster::{GrpcCluster, ProposeError};
use vestibule_engine::{
    Directory, DirectoryCommand, Envelope, GroupId, NodeNumber, NodeState, Refusal, SetLimits, SetNodeState, Shard,
    ShardCommand, codec,
};
use vestibule_proto::v1;
use vestibule_proto::v1::access_client::AccessClient;
use vestibule_proto::v1::consensus_client::ConsensusClient;
use vestibule_proto::v1::failure::Kind;
use vestibule_raft::seams::{Clock, Connector, SystemClock};

/// A certificate with its key, in PEM form.
struct CertAndKey {
    certificate: String,
    key: String,
}

impl CertAndKey {
    fn read(directory: &Path, who: &str) -> Self {
        let read =
            |ending: &str| std::fs::read_to_string(directory.join(format!("{who}.{ending}"))).expect("the file exists");
        Self { certificate: read("pem"), key: read("key") }
    }

    /// A node certificate signed by the CA named `authority`, expiring at the end of the year before `until`.
    fn signed(authority: &str, key: KeyPair, node: u64, until: i32) -> Self {
        Self::signed_until(authority, key, node, rcgen::date_time_ymd(until, 1, 1))
    }

    /// A node certificate that expires at `until`.
    fn signed_until(authority: &str, key: KeyPair, node: u64, until: OffsetDateTime) -> Self {
        let mut signer = CertificateParams::new(Vec::new()).expect("an empty list of names is valid");
        signer.distinguished_name.push(DnType::CommonName, authority);
        signer.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let signer = Issuer::new(signer, key);
        let names = vec![node_name(node), "node.vestibule".to_owned()];
        let mut params = CertificateParams::new(names).expect("the certificate names are valid");
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
        params.not_before = rcgen::date_time_ymd(2000, 1, 1);
        params.not_after = until;
        let key = KeyPair::generate().expect("a key");
        let certificate = params.signed_by(&key, &signer).expect("the certificate can be signed").pem();
        Self { certificate, key: key.serialize_pem() }
    }
}

/// The name and key of the CA that `ctl certs` created.
fn authority(directory: &Path) -> (&'static str, KeyPair) {
    let key = KeyPair::from_pem(&CertAndKey::read(directory, "ca").key).expect("the authority's key");
    ("Vestibule cluster authority", key)
}

/// A client that calls node 1.
struct Caller {
    address: String,
    authority: String,
    pair: Option<CertAndKey>,
    /// The incarnation of node 2's data.
    incarnation: String,
}

impl Caller {
    fn channel(&self) -> Channel {
        let mut tls = ClientTlsConfig::new()
            .ca_certificate(Certificate::from_pem(&self.authority))
            .domain_name("node-1.vestibule");
        if let Some(CertAndKey { certificate, key }) = &self.pair {
            tls = tls.identity(Identity::from_pem(certificate, key));
        }
        let endpoint = Endpoint::from_shared(format!("https://{}", self.address)).expect("an address");
        endpoint.tls_config(tls).expect("the certificates can be used").connect_lazy()
    }

    /// Sends node 1 a vote request as node `from`, for a group that node 1 does not host.
    async fn vote(&self, from: u64) -> Status {
        vote(self.channel(), from, &self.incarnation).await
    }

    async fn status(&self) -> Result<u64, Status> {
        let answer = AccessClient::new(self.channel()).status(v1::StatusRequest {}).await?;
        Ok(answer.into_inner().node)
    }
}

async fn vote(channel: Channel, from: u64, incarnation: &str) -> Status {
    let mut request = Request::new(v1::VoteRequest { group: 999, ..v1::VoteRequest::default() });
    request.metadata_mut().insert("vestibule-cluster", "vestibule".parse().expect("a name"));
    request.metadata_mut().insert("vestibule-from", from.into());
    request.metadata_mut().insert("vestibule-from-incarnation", incarnation.parse().expect("digits"));
    request.metadata_mut().insert("vestibule-to", 1.into());
    request.metadata_mut().insert("vestibule-level-max", vestibule_engine::LEVEL_MAX.into());
    ConsensusClient::new(channel).vote(request).await.expect_err("there is no such group")
}

/// Whether the call was authorised, in which case it fails only because the group does not exist.
fn is_authorised(status: &Status) -> bool {
    status.code() == Code::Unavailable && status.message().contains("does not host")
}

#[tokio::test(flavor = "multi_thread")]
async fn certificates_determine_identity_and_permissions() {
    let cluster = Cluster::start_secured(3, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--hold-seconds", "5"]);
    clean_report(cluster.start_rush(&showtime, "60", &["--seed", "31"]).finish());

    let directory = cluster.certificates();
    let authority = std::fs::read_to_string(directory.join("ca.pem")).expect("the file exists");
    let nodes = cluster.status();
    let second = nodes.iter().find(|node| node["node"] == 2).expect("node 2 answers");
    let incarnation = second["incarnation"].as_str().expect("node 2 reports an incarnation").to_owned();
    let with = |pair| Caller {
        address: cluster.node_address(1),
        authority: authority.clone(),
        pair,
        incarnation: incarnation.clone(),
    };
    let own = |who| with(Some(CertAndKey::read(directory, who)));

    // Peer RPCs require a node certificate that matches the sender's id.
    let status = own("node-2").vote(2).await;
    assert!(is_authorised(&status), "{status:?}");
    for (who, from) in [("node-2", 3), ("node-2", 1), ("gateway", 2), ("operator", 2)] {
        let status = own(who).vote(from).await;
        assert_eq!(status.code(), Code::PermissionDenied, "{who} as node {from}: {status:?}");
        assert!(status.message().contains(&format!("does not name {}", node_name(from))), "{status:?}");
    }
    for who in ["gateway", "operator", "node-3"] {
        assert_eq!(own(who).status().await.expect("an answer"), 1, "{who}");
    }

    // Backups are for operators.
    let backup = |who| {
        let channel = own(who).channel();
        async move { AccessClient::new(channel).backup(v1::BackupRequest { group: 999 }).await }
    };
    let status = backup("operator").await.expect_err("there is no such group");
    assert!(is_authorised(&status), "{status:?}");
    for who in ["gateway", "node-2"] {
        let status = backup(who).await.expect_err("this certificate may not take backups");
        assert_eq!(status.code(), Code::PermissionDenied, "{who}: {status:?}");
    }

    // Commands that change the cluster require an operator or node certificate.
    for (who, is_allowed) in [("operator", true), ("node-2", true), ("gateway", false)] {
        let CertAndKey { certificate, key } = CertAndKey::read(directory, who);
        let tls = Tls::from_pem(authority.as_bytes(), certificate.as_bytes(), key.as_bytes()).expect("the key matches");
        let nodes = GrpcCluster::new(vec![cluster.node_address(1)], Arc::new(TlsConnector(tls)));
        let ask = SetNodeState { node: NodeNumber(99), expected_version: None, state: NodeState::Draining };
        let envelope = Envelope { request: None, command: DirectoryCommand::SetNodeState(ask) };
        let nodes: &dyn vestibule_cluster::Cluster = &*nodes;
        let reported = nodes.propose::<Directory>(GroupId::DIRECTORY, &envelope, Duration::from_secs(30)).await;
        match reported {
            Ok((reply, _)) => assert!(is_allowed && reply.result == Err(Refusal::NoSuchNode), "{who}: {reply:?}"),
            Err(ProposeError::Forbidden(_)) => assert!(!is_allowed, "{who}"),
            Err(error) => panic!("{who}: {error}"),
        }
        let envelope = Envelope { request: None, command: ShardCommand::SetLimits(SetLimits::default()) };
        let reported = nodes.propose::<Shard>(GroupId(1), &envelope, Duration::from_secs(30)).await;
        match reported {
            Ok((reply, _)) => assert!(is_allowed && reply.result.is_ok(), "{who}: {reply:?}"),
            Err(ProposeError::Forbidden(_)) => assert!(!is_allowed, "{who}"),
            Err(error) => panic!("{who}: {error}"),
        }
    }

    // A request forwarded to the leader has its sender's permissions, not those of the forwarding node.
    let elsewhere = (1..=4).find(|group| cluster.leader(*group) != 1).expect("another node leads at least one group");
    let limits = || {
        codec::encode(&Envelope::<ShardCommand> {
            request: None,
            command: ShardCommand::SetLimits(SetLimits::default()),
        })
    };
    let ask = |who, sender| {
        let channel = own(who).channel();
        let body = Some(v1::request::Body::Propose(limits().into()));
        let request = v1::Request {
            id: 1,
            group: elsewhere as u32,
            timeout_ms: 5_000,
            body,
            forward: true,
            sender,
            ..v1::Request::default()
        };
        async move {
            let sent = futures::stream::iter([vestibule_cluster::wire::pack_requests(&[request])])
                .chain(futures::stream::pending());
            let mut answers = v1::batch_access_client::BatchAccessClient::new(channel)
                .session(vestibule_cluster::wire::with_level(sent))
                .await
                .expect("a session")
                .into_inner();
            answers.message().await.expect("an answer").expect("an answer").responses.remove(0)
        }
    };
    let kind = |response: &v1::Response| match &response.body {
        Some(v1::response::Body::Failure(failure)) => Some(failure.kind()),
        _ => None,
    };
    let sent_on = ask("operator", None).await;
    assert!(kind(&sent_on).is_none() && !sent_on.forwarded_to.is_empty(), "{sent_on:?}");
    assert_eq!(kind(&ask("gateway", None).await), Some(Kind::Forbidden));
    let sender = |may_change_cluster| Some(v1::Sender { may_change_cluster, level_max: vestibule_engine::LEVEL_MAX });
    assert_eq!(kind(&ask("node-2", sender(false)).await), Some(Kind::Forbidden), "the sender's permissions apply");
    assert_eq!(
        kind(&ask("gateway", sender(true)).await),
        Some(Kind::Forbidden),
        "a gateway cannot grant itself rights"
    );
    assert_eq!(kind(&ask("node-2", sender(true)).await), Some(Kind::NotLeader), "a request is not forwarded twice");

    // Expired certificates and those not signed by the CA are refused.
    let ca_key = || KeyPair::from_pem(&CertAndKey::read(directory, "ca").key).expect("the authority's key");
    let name = "Vestibule cluster authority";
    let same = CertAndKey::signed(name, ca_key(), 2, 2999);
    let expired = CertAndKey::signed(name, ca_key(), 2, 2020);
    let foreign = CertAndKey::signed(name, KeyPair::generate().expect("a key"), 2, 2999);
    let status = with(Some(same)).vote(2).await;
    assert!(is_authorised(&status), "{status:?}");
    for (what, pair) in [("no certificate", None), ("expired", Some(expired)), ("another authority", Some(foreign))] {
        let caller = with(pair);
        let status = caller.vote(2).await;
        assert!(!is_authorised(&status), "{what}: {status:?}");
        assert!(caller.status().await.is_err(), "{what}");
    }
    let plain = Endpoint::from_shared(format!("http://{}", cluster.node_address(1))).expect("an address");
    assert!(AccessClient::new(plain.connect_lazy()).status(v1::StatusRequest {}).await.is_err());

    // The client also verifies that it has reached the right node.
    let CertAndKey { certificate, key } = CertAndKey::read(directory, "node-2");
    let tls = Tls::from_pem(authority.as_bytes(), certificate.as_bytes(), key.as_bytes()).expect("the key matches");
    let connector = TlsConnector(tls);
    let at = |id| cluster.node_address(id);
    let status = vote(connector.channel_to_node(1, &at(1)).expect("a channel"), 2, &incarnation).await;
    assert!(is_authorised(&status), "{status:?}");
    let status = vote(connector.channel_to_node(1, &at(3)).expect("a channel"), 2, &incarnation).await;
    assert_eq!(status.code(), Code::Unavailable, "{status:?}");
    // This is node 3 as expected, but the request names node 1.
    let status = vote(connector.channel_to_node(3, &at(3)).expect("a channel"), 2, &incarnation).await;
    assert!(status.message().contains("this is node 3"), "{status:?}");
}

#[test]
fn unusable_certificates_are_reported_at_startup() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let file = |name: &str| root.path().join(name).to_str().expect("the path is UTF-8").to_owned();
    let made = vestibule(&["ctl", "certs", &file(""), "--node", "1=localhost,127.0.0.1", "--node", "2", "--gateway"]);
    let make =
        |mut command: std::process::Command| assert!(command.output().expect("the binary runs").status.success());
    make(made);
    // A second run signs the missing certificates with the same CA and keeps the rest.
    let before = std::fs::read(file("node-1.pem")).expect("the file exists");
    make(vestibule(&["ctl", "certs", &file(""), "--node", "1", "--node", "3"]));
    assert_eq!(std::fs::read(file("node-1.pem")).expect("the file exists"), before);
    let says = refusal(&["ctl", "certs", &file("elsewhere"), "--node", "1", "--renew"]);
    assert!(says.contains("there is no"), "{says}");
    // A renewed certificate has the same key.
    let key = std::fs::read(file("node-1.key")).expect("the file exists");
    make(vestibule(&["ctl", "certs", &file(""), "--node", "1=localhost,127.0.0.1", "--renew"]));
    assert_ne!(std::fs::read(file("node-1.pem")).expect("the file exists"), before);
    assert_eq!(std::fs::read(file("node-1.key")).expect("the file exists"), key);
    let mode =
        std::os::unix::fs::PermissionsExt::mode(&std::fs::metadata(file("ca.key")).expect("a key").permissions());
    assert_eq!(mode & 0o777, 0o600);

    let ca_key = KeyPair::from_pem(&CertAndKey::read(root.path(), "ca").key).expect("the authority's key");
    let expired = CertAndKey::signed("Vestibule cluster authority", ca_key, 1, 2020);
    let foreign = CertAndKey::signed("Somebody", KeyPair::generate().expect("a key"), 1, 2999);
    for (who, pair) in [("expired", expired), ("foreign", foreign)] {
        std::fs::write(file(&format!("{who}.pem")), pair.certificate).expect("the file can be written");
        std::fs::write(file(&format!("{who}.key")), pair.key).expect("the file can be written");
    }

    let ca = file("ca.pem");
    let data = file("data");
    let node = |certificate: &str, key: &str| {
        let certificate = file(certificate);
        let key = file(key);
        refusal(&[
            "node",
            "--id",
            "1",
            "--listen",
            "127.0.0.1:0",
            "--peers",
            "1=127.0.0.1:1",
            "--data",
            &data,
            "--tls-ca",
            &ca,
            "--tls-cert",
            &certificate,
            "--tls-key",
            &key,
        ])
    };
    for (certificate, key, says) in [
        ("node-2.pem", "node-2.key", "does not name node-1.vestibule"),
        ("node-3.pem", "node-3.key", "does not name node-1.vestibule"),
        ("gateway.pem", "gateway.key", "does not name node.vestibule"),
        ("node-1.pem", "node-2.key", "the certificate and its key cannot be used"),
        ("expired.pem", "expired.key", "would be rejected by peers"),
        ("foreign.pem", "foreign.key", "would be rejected by peers"),
        ("node-1.key", "node-1.key", "holds no certificate"),
        ("nowhere.pem", "node-1.key", "cannot read"),
    ] {
        let said = node(certificate, key);
        assert!(said.contains(says), "{certificate}: {said}");
    }
    let gateway = |certificate: &str, key: &str| {
        let certificate = file(certificate);
        let key = file(key);
        let security = ["--tls-ca", &ca, "--tls-cert", &certificate, "--tls-key", &key];
        refusal(&[&["gateway", "--http", "127.0.0.1:0", "--nodes", "127.0.0.1:1"][..], &security].concat())
    };
    let said = gateway("node-1.pem", "node-1.key");
    assert!(said.contains("names neither gateway.vestibule"), "{said}");
}

#[test]
fn certificate_reload_rejects_invalid_files() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let directory = root.path();
    let certs = |more: &[&str]| {
        let made = vestibule(
            &[&["ctl", "certs", directory.to_str().expect("the path is UTF-8"), "--node", "1"], more].concat(),
        )
        .output()
        .expect("the binary runs");
        assert!(made.status.success(), "{}", String::from_utf8_lossy(&made.stderr));
    };
    certs(&["--node", "2"]);
    let ca = || CertAndKey::read(directory, "ca").certificate;
    let first_ca = ca();
    let now = SystemClock.now();
    let CertAndKey { certificate, key } = CertAndKey::read(directory, "node-1");
    let tls = Tls::from_pem(first_ca.as_bytes(), certificate.as_bytes(), key.as_bytes()).expect("the key matches");
    let renew = |authority: &str, pair: &CertAndKey| {
        tls.renew(authority.as_bytes(), pair.certificate.as_bytes(), pair.key.as_bytes(), now)
    };
    let clone = tls.clone();
    let before = tls.terms();
    assert_eq!(renew(&first_ca, &CertAndKey::read(directory, "node-1")), Ok(false), "unchanged files cause no renewal");
    let other = CertAndKey::read(directory, "node-2");
    let half = CertAndKey { certificate: other.certificate.clone(), key: key.clone() };
    assert!(matches!(renew(&first_ca, &half), Err(TlsError::Identity(_))), "a mismatched key is rejected");
    let cut = CertAndKey { certificate: certificate[..200].to_owned(), key: key.clone() };
    assert!(matches!(renew(&first_ca, &cut), Err(TlsError::Certificate(_))));
    assert_eq!(renew(&first_ca, &other), Err(TlsError::OtherBearer(node_name(1))));
    let (name, ca_key) = authority(directory);
    let expired = CertAndKey::signed(name, ca_key, 1, 2020);
    assert!(matches!(renew(&first_ca, &expired), Err(TlsError::Unacceptable(_))));
    assert_eq!(tls.terms(), before, "a failed renewal keeps the current certificates");

    // A CA that would expire before a certificate it signs is renewed with the same key.
    certs(&["--renew"]);
    assert_eq!(ca(), first_ca);
    certs(&["--renew", "--days", "3650"]);
    assert_ne!(ca(), first_ca);
    assert_eq!(renew(&ca(), &CertAndKey::read(directory, "node-1")), Ok(true));
    // The CA's expiry is in whole seconds, and the CA was created a moment ago.
    assert!(clone.terms().own > before.own && clone.terms().authority >= before.authority, "clones share the renewal");
    Tls::from_pem(ca().as_bytes(), other.certificate.as_bytes(), other.key.as_bytes())
        .and_then(|tls| tls.check(now))
        .expect("a certificate signed earlier stays valid");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long: just long"]
async fn long_expired_certificate_is_reported_and_renewed_without_a_restart() {
    let mut cluster = Cluster::start_secured(3, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--hold-seconds", "5"]);
    // From now on nodes 1 and 2 write logs.
    cluster.log_nodes("warn,vestibule=info,openraft=off");
    for node in [1, 2] {
        cluster.stop_node(node);
        cluster.start_node(node);
        cluster.wait_until_caught_up(node);
    }
    let logged = |node: usize, says: &str| {
        eventually(says, || {
            let log = std::fs::read_to_string(cluster.node_log(node)).expect("a log");
            let mut lines = log.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
            lines.find(|line| line["fields"]["message"].as_str().is_some_and(|message| message.contains(says)))
        })
    };
    let figures = || http_request(cluster.metrics_address(1), "GET /metrics HTTP/1.1", "");
    let seconds_left = || {
        let figures = figures();
        let own = "vestibule_node_certificate_left_seconds{certificate=\"own\"} ";
        let line = figures.lines().find_map(|line| line.strip_prefix(own)).expect("the expiry metric is exported");
        line.parse::<i64>().expect("a number")
    };
    let leads =
        || figures().lines().any(|line| line.starts_with("vestibule_node_group_leads{") && line.ends_with(" 1"));
    assert!(seconds_left() > 300 * 86_400);
    let gateway = http_request(cluster.http_address(), "GET /metrics HTTP/1.1", "");
    assert!(gateway.contains("vestibule_gateway_certificate_left_seconds{certificate=\"own\"} 3"), "{gateway}");
    let status =
        || String::from_utf8(cluster.ctl(&["status"]).output().expect("the binary runs").stdout).expect("text");
    let named =
        ["node 1", "the gateway at 127.0.0.1", "the operator at 127.0.0.1"].map(|whose| format!("364  {whose}\n"));
    eventually("all certificates are named", || Some(status()).filter(|said| named.iter().all(|it| said.contains(it))));
    eventually("node 1 leads a group", || leads().then_some(()));

    // Replace the certificate with one that is valid for 30 seconds.
    let directory = cluster.certificates().to_owned();
    let (name, ca_key) = authority(&directory);
    let short = CertAndKey::signed_until(name, ca_key, 1, OffsetDateTime::now_utc() + Duration::from_secs(30));
    let write = |ending: &str, text: &str| {
        std::fs::write(directory.join(format!("node-1.{ending}")), text).expect("the file can be written");
    };
    write("key", &short.key);
    write("pem", &short.certificate);
    let warning = logged(1, "a certificate expires soon");
    assert_eq!(warning["level"], "WARN", "{warning}");
    let field = |name: &str| warning["fields"][name].as_str().expect("text").to_owned();
    assert!(field("file").ends_with("/certs/node-1.pem") && field("until").ends_with(" UTC"), "{warning}");
    let renew = field("renew");
    assert!(renew.starts_with("vestibule ctl certs ") && renew.ends_with("/certs --node 1 --renew"), "{renew}");
    assert!(seconds_left() <= 30);
    eventually("other nodes take over node 1's groups", || (!leads()).then_some(()));

    // After expiry, existing connections stay open, and new ones are refused with the reason.
    assert_eq!(logged(1, "a certificate has expired")["level"], "ERROR");
    eventually("the certificate has fully expired", || (seconds_left() < -1).then_some(()));
    let CertAndKey { certificate, key } = CertAndKey::read(&directory, "operator");
    let ca = CertAndKey::read(&directory, "ca").certificate;
    let tls = Tls::from_pem(ca.as_bytes(), certificate.as_bytes(), key.as_bytes()).expect("the key matches");
    let nodes = GrpcCluster::new(vec![cluster.node_address(2)], Arc::new(TlsConnector(tls)));
    let address = cluster.node_address(1);
    let refused = nodes.status(&address, Duration::from_secs(5)).await.expect_err("the node's certificate has expired");
    let says = format!("the certificate of node.vestibule at {address} has expired");
    assert!(refused.message().contains(&says), "{refused:?}");
    let status = cluster.ctl(&["status"]).output().expect("the binary runs");
    assert!(String::from_utf8_lossy(&status.stdout).contains(&says), "{status:?}");
    assert_eq!(logged(2, "client rejected")["fields"]["whose"], node_name(1));
    logged(2, "cannot connect to a node: its certificate has expired");
    clean_report(cluster.start_rush(&showtime, "60", &["--seed", "37"]).finish());

    // Replacing only the key has no effect.
    write("key", &CertAndKey::read(&directory, "node-2").key);
    logged(1, "keeping the previous ones");
    write("key", &short.key);

    let renew: Vec<&str> = renew.split(' ').skip(1).collect();
    assert!(vestibule(&renew).output().expect("the binary runs").status.success());
    eventually("the node loads the renewed certificate", || (seconds_left() > 300 * 86_400).then_some(()));
    assert_eq!(nodes.status(&address, Duration::from_secs(5)).await.expect("the new certificate is accepted").node, 1);
    logged(1, "this node may lead again");
}

#[test]
fn plaintext_is_loopback_only_by_default() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let data = root.path().join("data").to_str().expect("the path is UTF-8").to_owned();
    let node = |listen: &str, peers: &str| {
        refusal(&["node", "--id", "1", "--data", &data, "--listen", listen, "--peers", peers])
    };
    let gateway = |nodes: &str| refusal(&["gateway", "--http", "127.0.0.1:0", "--nodes", nodes]);
    for said in [
        node("0.0.0.0:0", "1=127.0.0.1:1"),
        node("[::]:0", "1=127.0.0.1:1"),
        node("127.0.0.1:0", "1=127.0.0.1:1,2=192.0.2.1:1"),
        node("127.0.0.1:0", "1=127.0.0.1:1,2=node-2:1"),
        gateway("127.0.0.1:1,192.0.2.1:1"),
        refusal(&["ctl", "status", "--nodes", "node-1:1"]),
    ] {
        assert!(said.contains("--insecure-plaintext"), "{said}");
    }
    let here = ["--id", "1", "--data", &data, "--listen", "127.0.0.1:0", "--peers", "1=127.0.0.1:1"];
    let said = refusal(&[&["node"][..], &here, &["--metrics", "0.0.0.0:0"]].concat());
    assert!(said.contains("--insecure-metrics"), "{said}");
    assert!(!root.path().join("data").exists(), "a node that does not start claims nothing");
}
