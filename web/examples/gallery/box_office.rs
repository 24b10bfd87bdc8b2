//! Sample box office pages.

use super::sample::AnyPage;
use super::{Change, HOUR, OPENING, euros, hold, moment, show};
use vestibule_web::views::SubmittedField;
use vestibule_web::{
    Frame,
    views::{
        FieldProblem, FormField, FoundOrder, FoundOrders, HoldItem, OrderDone, OrderHistoryEntry, OrderHistoryEvent,
        OrderStatusView, OrganiserOrder, Outcome, RefundQuestion, RefundRow, Search,
    },
};

const ORDER_STATUSES: [OrderStatusView; 7] = [
    OrderStatusView::Paid,
    OrderStatusView::PartBack,
    OrderStatusView::ToPay,
    OrderStatusView::Refunding,
    OrderStatusView::Refunded,
    OrderStatusView::Canceled,
    OrderStatusView::Expired,
];

pub(super) fn add_all(add: &mut dyn FnMut(&str, AnyPage, Change<'_>)) {
    let of_organisation = |frame: &mut Frame| frame.path = "/organiser/orders".to_owned();
    add("office-orders", Box::new(orders()), &of_organisation);
    let search = Search { showtime: "showtime_13".to_owned(), state: "completed".to_owned(), ..Search::default() };
    let outcome = |order: &str, number: &str, problem: Option<&str>| Outcome {
        order: order.to_owned(),
        number: number.to_owned(),
        problem: problem.map(str::to_owned),
    };
    let outcomes = vec![
        outcome("order_8F3K22", "1-0047", None),
        outcome("order_8F3J91", "1-0048", Some("wrong_order_state")),
        outcome("order_8F3D07", "1-0049", Some("outcome_unknown")),
        outcome("order_8F3D08", "1-0050", Some("more_than_due")),
    ];
    let mut returned = FoundOrders { search, outcomes, next: None, ..orders() };
    returned.rows[2].number = "1-0047".to_owned();
    add("office-orders-returned", Box::new(returned), &of_organisation);
    let search = Search { state: "oldCodes".to_owned(), ..Search::default() };
    add("office-orders-old-codes", Box::new(FoundOrders { search, ..orders() }), &of_organisation);
    add("office-orders-none", Box::new(FoundOrders { rows: Vec::new(), ..orders() }), &of_organisation);

    let several = refund_confirmation(&[Some(190), None, Some(95)], false);
    add("office-refund", Box::new(several), &of_organisation);
    add("office-refund-kept", Box::new(refund_confirmation(&[Some(190)], true)), &of_organisation);
    add("office-refund-nothing", Box::new(refund_confirmation(&[None], false)), &of_organisation);

    add("office-order", Box::new(order()), &of_organisation);
    for (name, codes_at) in [("office-order-withheld", Some(moment(OPENING))), ("office-order-withheld-undated", None)]
    {
        add(name, Box::new(OrganiserOrder { withholds_codes: true, codes_at, ..order() }), &of_organisation);
    }
    let reissued = OrganiserOrder { done: Some(OrderDone::Reissue), ..order() };
    add("office-order-reissued", Box::new(reissued), &of_organisation);
    let done = Some(OrderDone::Refund);
    let left = Some(euros(95));
    add(
        "office-order-refunded",
        Box::new(OrganiserOrder { done, standing: OrderStatusView::PartBack, left, ..order() }),
        &of_organisation,
    );
    let email = FormField { value: "ann.example.org".to_owned(), problem: Some(FieldProblem::NoAt) };
    let called = FormField { value: "A\u{7}".to_owned(), problem: Some(FieldProblem::Wrong) };
    let over = OrganiserOrder {
        email,
        name: None,
        called,
        left: None,
        standing: OrderStatusView::Refunded,
        done: Some(OrderDone::Address),
        ..order()
    };
    add("office-order-over", Box::new(over.clone()), &of_organisation);
    add("office-order-empty", Box::new(OrganiserOrder { items: Vec::new(), ..over }), &of_organisation);
}

fn refund_confirmation(amounts: &[Option<i64>], keeps_seats: bool) -> RefundQuestion {
    let rows = orders().rows.into_iter().zip(amounts).map(|(row, amount)| RefundRow {
        show: row.show,
        email: row.email,
        name: row.name,
        places: row.places,
        amount: amount.map(euros),
        ..RefundRow::default()
    });
    let sum: i64 = amounts.iter().flatten().sum();
    RefundQuestion {
        action: "/organiser/orders/refunds".to_owned(),
        fields: vec![SubmittedField { name: "reason".to_owned(), value: "ill".to_owned() }],
        back: "/organiser/orders".to_owned(),
        rows: rows.collect(),
        total: (sum > 0).then(|| euros(sum)),
        keeps_seats,
    }
}

fn orders() -> FoundOrders {
    let rows = ORDER_STATUSES.into_iter().zip(0..).map(|(standing, minutes)| FoundOrder {
        order: format!("order_8F3K2{minutes}"),
        number: format!("1-004{minutes}"),
        show: show(),
        email: ["ann.byrne@example.org", "tom.b@example.org"][minutes as usize % 2].to_owned(),
        name: (minutes != 3).then(|| ["Ann Byrne", "Tom Byrne"][minutes as usize % 2].to_owned()),
        places: ["Stalls H 7, 9", "Circle A 12", "Circle B 12", "Balcony C 4–8", "Standing × 2"]
            [..1 + minutes as usize % 5]
            .iter()
            .map(|&place| place.to_owned())
            .collect(),
        standing,
        placed_at: moment(OPENING + minutes * HOUR / 60),
        total: euros(190),
        payment_method: None,
    });
    FoundOrders {
        search: Search { q: "byrne".to_owned(), ..Search::default() },
        shows: vec![show()],
        rows: rows.collect(),
        next: Some("/organiser/orders?q=byrne&cursor=1f-0".to_owned()),
        outcomes: Vec::new(),
        ..FoundOrders::default()
    }
}

fn order() -> OrganiserOrder {
    let mut items = hold().items;
    items.push(HoldItem::Places { area: "Standing".to_owned(), quantity: 2, price: euros(40) });
    let amount = || euros(95);
    let facts = [
        OrderHistoryEvent::CameIn { place: 451 },
        OrderHistoryEvent::Ordered { channel: None },
        OrderHistoryEvent::Ordered { channel: Some("Press".to_owned()) },
        OrderHistoryEvent::Declined { amount: amount() },
        OrderHistoryEvent::Paid { amount: amount() },
        OrderHistoryEvent::WentBack { amount: amount() },
        OrderHistoryEvent::CameBack { amount: amount() },
        OrderHistoryEvent::Due { amount: amount() },
        OrderHistoryEvent::Returned { places: vec!["Stalls H 7".to_owned()] },
        OrderHistoryEvent::Canceled,
        OrderHistoryEvent::Expired,
    ];
    let history = facts.into_iter().zip(0..).map(|(what, minutes)| OrderHistoryEntry {
        at: (1..7).contains(&minutes).then(|| moment(OPENING + minutes * HOUR / 60)),
        what,
    });
    OrganiserOrder {
        order: "order_8F3K22".to_owned(),
        tour: None,
        exclusion: None,
        withholds_codes: false,
        codes_at: None,
        show: show(),
        address: "ann.byrne@example.org".to_owned(),
        name: Some("Ann Byrne".to_owned()),
        called: FormField { value: "Ann Byrne".to_owned(), problem: None },
        email: FormField { value: "ann.byrne@example.org".to_owned(), problem: None },
        standing: OrderStatusView::Paid,
        total: euros(190),
        items,
        left: Some(euros(190)),
        history: history.collect(),
        done: None,
        number: "1-0042".to_owned(),
        ..OrganiserOrder::default()
    }
}
