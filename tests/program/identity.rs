//! Key rotation requires an operator certificate, and a restored cluster reapplies erasures.

use crate::support::{Cluster, eventually, http_request, refusal};
use serde_json::{Value, json};
use std::net::TcpStream;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::tls::{Tls, TlsConnector};
use vestibule_cluster::{Consistency, GrpcCluster, ProposeError};
use vestibule_engine::{
    Directory, DirectoryCommand, DirectoryQuery, Envelope, GrantRole, GroupId, Role, RotateTokenKey, StaffQuery, UserId,
};

const TIMEOUT: Duration = Duration::from_secs(30);

fn ctl_output(cluster: &Cluster, args: &[&str]) -> String {
    eventually("ctl succeeds", || {
        let output = cluster.ctl(args).output().expect("the binary runs");
        output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
    })
}

#[tokio::test(flavor = "multi_thread")]
async fn gateway_cannot_rotate_keys_or_become_an_operator() {
    let cluster = Cluster::start_secured(1, 1);
    ctl_output(&cluster, &["rotate-keys"]);
    let staff = cluster.token();
    let operator = ctl_output(&cluster, &["token", "--admin"]);
    let statuses = || {
        [(&staff, "venues"), (&operator, "admin/organisations")].map(|(token, path)| {
            let head = format!("GET /api/v1/{path} HTTP/1.1\r\nAuthorization: Bearer {token}");
            http_request(cluster.http_address(), &head, "")[9..12].to_owned()
        })
    };
    eventually("the gateway listens", || TcpStream::connect(cluster.http_address()).ok());
    eventually("both tokens are accepted", || (statuses() == ["200"; 2]).then_some(()));

    let nodes = cluster.node_list();
    let security = cluster.tls_args("gateway");
    for command in [&["rotate-keys"][..], &["token", "--admin"], &["sign-in", "--admin"]] {
        let security: Vec<_> = security.iter().map(String::as_str).collect();
        let says = refusal(&[&["ctl"], command, &["--nodes", &nodes], &security].concat());
        assert!(says.contains("operator"), "{command:?}: {says}");
    }
    // The nodes also refuse these commands if a gateway bypasses its own checks.
    let [authority, certificate, key] = [1, 3, 5].map(|at| std::fs::read(&security[at]).expect("the file exists"));
    let tls = Tls::from_pem(&authority, &certificate, &key).expect("the key matches");
    let nodes: Arc<dyn vestibule_cluster::Cluster> = GrpcCluster::new(vec![nodes], Arc::new(TlsConnector(tls)));
    let by = UserId(1);
    let user = UserId(2);
    for command in [
        DirectoryCommand::GrantRole(GrantRole {
            by,
            user,
            expected_version: None,
            organisation: None,
            role: Role::Admin,
        }),
        DirectoryCommand::RotateTokenKey(RotateTokenKey { expected_version: None, add: None, retire: None }),
    ] {
        let reported =
            nodes.propose::<Directory>(GroupId::DIRECTORY, &Envelope { request: None, command }, TIMEOUT).await;
        assert!(matches!(reported, Err(ProposeError::Forbidden(_))), "{reported:?}");
    }
    let query = DirectoryQuery::Staff(StaffQuery::OperatorKey);
    let reported = nodes.query(GroupId::DIRECTORY, &query, Consistency::Linearizable, TIMEOUT).await;
    assert!(reported.is_err());
    let query = DirectoryQuery::Staff(StaffQuery::Keys);
    nodes
        .query(GroupId::DIRECTORY, &query, Consistency::Linearizable, TIMEOUT)
        .await
        .expect("the nodes answer the query for keys");

    ctl_output(&cluster, &["rotate-keys"]);
    assert_eq!(statuses(), ["200"; 2], "the old keys overlap");
    ctl_output(&cluster, &["rotate-keys", "--compromised"]);
    eventually("both tokens are rejected", || (statuses() == ["401"; 2]).then_some(()));
    cluster.call(&cluster.token(), "GET", "/venues", &Value::Null);
}

#[test]
fn restored_cluster_reapplies_later_erasures() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let [backup, list] = ["backup", "erasures"].map(|name| root.path().join(name).display().to_string());
    let old = Cluster::start(1, 1);
    let staff = old.token();
    let showtime = old.sell(&staff, &["--method", "passthrough"]);
    let guest = old.call("", "POST", "/auth/guest", &Value::Null)["accessToken"].take();
    let guest = guest.as_str().expect("a token");
    let hold = old.call(guest, "POST", &format!("/showtimes/{showtime}/holds"), &json!({"best": {"quantity": 1}}));
    let order = old.call(guest, "POST", "/orders", &json!({"holdId": hold["holdId"], "email": "ann@example.org"}));
    let order = format!("/orders/{}", order["orderId"].as_str().expect("an id"));
    old.call(guest, "POST", &format!("{order}/payments"), &json!({"method": {"type": "card", "token": "tok_ok"}}));
    ctl_output(&old, &["backup", "--out", &backup]);
    old.call(&staff, "POST", "/erasures", &json!({"email": "ann@example.org"}));
    let words = ctl_output(&old, &["erasures"]);
    assert!(words.starts_with("erasure:") && !words.contains("ann"), "{words}");
    std::fs::write(&list, words).expect("the file can be written");
    drop(old);

    let names_her = |cluster: &Cluster| {
        eventually("the restored cluster's gateway listens", || TcpStream::connect(cluster.http_address()).ok());
        cluster.call(&cluster.token(), "GET", &order, &Value::Null).to_string().contains("ann@")
    };
    let reported = Cluster::restore_with(backup.as_ref(), "second", 1, &["--erasures", &list]);
    eventually("the erasure is applied again after the restore", || (!names_her(&reported)).then_some(()));
    drop(reported);
    let untold = Cluster::restore(backup.as_ref(), "third", 1);
    assert!(names_her(&untold));
    ctl_output(&untold, &["erasures", "--repeat", &list]);
    assert!(!names_her(&untold));
}
