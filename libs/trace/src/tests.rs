use crate::context::TraceParent;
use crate::tracer::Tracer;
use crate::{Backend, Sampling, Span, SpanContext, SpanKind, SpanRecord, current, inherit};
use parking_lot::Mutex;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::SystemTime;

const SAMPLED: &str = "00-4bf92f3577b34da6a3ce929d00000000-00f067aa0ba902b7-01";
const NOT_SAMPLED: &str = "00-4bf92f3577b34da6a3ce929d00000000-00f067aa0ba902b7-00";

type Spans = Arc<Mutex<Vec<SpanRecord>>>;

struct Recorder(Spans, AtomicU64);

impl Backend for Recorder {
    fn now(&self) -> SystemTime {
        SystemTime::UNIX_EPOCH
    }

    fn random(&self) -> u128 {
        let count = self.1.fetch_add(1, Ordering::Relaxed);
        u128::from_be_bytes(SpanContext::of_order("entropy", &count.to_string()).trace_id)
    }

    fn export(&self, span: SpanRecord) {
        self.0.lock().push(span);
    }
}

fn tracer(cluster: &str, ratio: f64, trusts_callers: bool) -> (&'static Tracer, Spans) {
    let spans = Spans::default();
    let backend = Box::new(Recorder(Arc::clone(&spans), AtomicU64::new(0)));
    let tracer = Box::leak(Box::new(Tracer::new(backend, Sampling::new(ratio, trusts_callers))));
    tracer.set_cluster_name(cluster);
    (tracer, spans)
}

fn sampled_of_1000_requests(tracer: &'static Tracer, traceparent: Option<&str>) -> usize {
    (0..1_000).filter(|_| tracer.request(&"GET /", traceparent, None).is_active()).count()
}

#[test]
fn traceparent_round_trips() {
    let Some(TraceParent::Sampled(context)) = TraceParent::parse(SAMPLED) else { panic!("the header is valid") };
    assert_eq!(context.to_string(), SAMPLED);
    assert_eq!(TraceParent::parse(NOT_SAMPLED), Some(TraceParent::NotSampled));
    assert_eq!(TraceParent::parse(&format!("01{}-more", &SAMPLED[2..])), Some(TraceParent::Sampled(context)));
}

#[test]
fn invalid_traceparent_is_ignored() {
    let invalid = [
        String::new(),
        SAMPLED.to_uppercase(),
        format!("{SAMPLED}-more"),
        format!("ff{}", &SAMPLED[2..]),
        SAMPLED.replace("4b", "+b"),
        SAMPLED.replace("4b", "ä"),
        SAMPLED.replace("4bf92f3577b34da6a3ce929d", &"0".repeat(24)),
        SAMPLED.replace("00f067aa0ba902b7", &"0".repeat(16)),
    ];
    for header in invalid {
        assert_eq!(TraceParent::parse(&header), None, "{header}");
    }
}

#[test]
fn only_trusted_callers_decide_on_sampling() {
    let untrusting = tracer("a", 0.1, false).0;
    let trusting = tracer("a", 0.1, true).0;
    for traceparent in [None, Some(SAMPLED), Some(NOT_SAMPLED)] {
        assert!((60..140).contains(&sampled_of_1000_requests(untrusting, traceparent)), "{traceparent:?}");
    }
    assert_eq!(sampled_of_1000_requests(trusting, Some(SAMPLED)), 1_000);
    assert_eq!(sampled_of_1000_requests(trusting, Some(NOT_SAMPLED)), 0);
    assert_eq!(sampled_of_1000_requests(tracer("a", 0.0, false).0, Some(SAMPLED)), 0);
    assert_eq!(sampled_of_1000_requests(tracer("a", 1.0, false).0, None), 1_000);
}

#[test]
fn processes_of_one_cluster_agree_on_the_traces_of_orders() {
    let roots = |cluster| {
        let (tracer, _) = tracer(cluster, 0.1, false);
        (0..1_000).filter_map(|order| tracer.order_root(&order.to_string())).collect::<Vec<_>>()
    };
    let first = roots("a");
    let other = roots("b");
    assert!((60..140).contains(&first.len()), "{}", first.len());
    assert_eq!(first, roots("a"));
    assert!(first.iter().all(|root| !other.contains(root)));
}

#[test]
fn request_with_its_own_trace_links_to_the_order() {
    let (tracer, spans) = tracer("a", 1.0, false);
    drop(tracer.start_order("order_1"));
    drop(tracer.request(&"POST", None, Some("order_1")));
    drop(tracer.request(&"POST", Some(SAMPLED), Some("order_1")));
    let [root, plain, traced] = &spans.lock()[..] else { panic!("three spans have ended") };
    assert_eq!((plain.context.trace_id, plain.parent), (root.context.trace_id, Some(root.context.span_id)));
    assert_eq!(traced.context.to_string()[..35], SAMPLED[..35]);
    assert_eq!((plain.link, traced.link), (None, Some(root.context)));
}

#[tokio::test]
async fn work_for_an_order_moves_to_its_trace_and_stays_there() {
    let (tracer, spans) = tracer("a", 1.0, false);
    let webhook = tracer.request(&"POST", None, None);
    let work = async {
        let poll = tracer.for_order("order_1", &"poll", SpanKind::Internal);
        let spawned = async { drop(tracer.for_order("order_1", &"refund", SpanKind::Internal)) };
        poll.scope(async { tokio::spawn(inherit(spawned)).await.unwrap() }).await;
    };
    webhook.scope(work).await;
    drop(webhook);
    let [refund, poll, webhook] = &spans.lock()[..] else { panic!("three spans have ended") };
    assert_eq!((poll.parent, poll.link), (tracer.order_root("order_1").map(|it| it.span_id), Some(webhook.context)));
    assert_eq!((refund.parent, refund.link), (Some(poll.context.span_id), None));
}

#[tokio::test]
async fn without_a_tracer_nothing_is_propagated() {
    let span = Span::request("GET /", Some(SAMPLED), None);
    assert_eq!(span.scope(async { current() }).await, None);
    assert!(!Span::remote_child(SAMPLED, "propose").is_active());
}
