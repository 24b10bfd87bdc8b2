"""The scenarios of the sequence, in order, and the staff who run each.

A recording names a call after its scenario's function and its operation. After renaming a scenario or inserting a
call before one of the same operation, record the last release again. Put new operations into a scenario
of their own: the release ends it at the first operation that it lacks.
"""

from collections.abc import Callable
from dataclasses import dataclass

from api_client import Client
from organisation import Organisation

from . import accounts, box_office, buying, catalogue, door, finance, messages, operators, rooms, sales, team, tours


@dataclass(frozen=True)
class Scenario:
    run: Callable[[Organisation, Client], None]
    # The keys and roles with the scenario's scope, the least powerful first. Without any, it is run with no token.
    callers: tuple[str, ...] = ()
    # To save time, only the first two callers run most scenarios. Each scope has one that all of them run.
    with_every_caller: bool = False


SALES = ("key:sales", "organizer", "admin")
MONEY = ("key:money", "finance", "organizer", "admin")
ORDERS = ("key:orders", "staff", "finance", "organizer", "admin")
COUNTER = ("key:counter", "staff", "organizer", "admin")
SCAN = ("key:scan", "door", "staff", "organizer", "admin")
POST = ("key:post", "organizer", "admin")
PRIVACY = ("key:privacy", "admin")

SCENARIOS = [
    Scenario(catalogue.events, SALES),
    Scenario(catalogue.venues, SALES),
    Scenario(catalogue.venue_corrections, SALES),
    Scenario(catalogue.drafts, SALES),
    Scenario(catalogue.runs, SALES),
    Scenario(catalogue.seller, SALES),
    Scenario(sales.queue_control, SALES),
    Scenario(sales.draw, SALES),
    Scenario(sales.blocks, SALES),
    Scenario(sales.channel_revocation, SALES),
    Scenario(sales.terms, SALES, with_every_caller=True),
    Scenario(sales.phases, SALES),
    Scenario(sales.invitation_codes, SALES),
    Scenario(sales.rescheduling, SALES),
    Scenario(tours.tours, SALES),
    Scenario(tours.round_removal, SALES),
    Scenario(tours.pass_terms, SALES),
    Scenario(tours.presale_codes, SALES),
    Scenario(rooms.rooms, SALES),
    Scenario(rooms.room_pause, SALES),
    Scenario(rooms.room_sessions),
    Scenario(buying.guest_purchase),
    Scenario(buying.account_purchase),
    Scenario(buying.shop_purchase, ("key:buyers",)),
    Scenario(buying.hosted_payment),
    Scenario(buying.waitlist),
    Scenario(buying.pass_transfers),
    Scenario(buying.buyer_reissue),
    Scenario(box_office.order_support, ORDERS, with_every_caller=True),
    Scenario(box_office.reissue, ORDERS),
    Scenario(box_office.counter_sales, COUNTER, with_every_caller=True),
    Scenario(box_office.exchanges, COUNTER),
    Scenario(box_office.invoice_payment, COUNTER),
    Scenario(box_office.five_complimentary_tickets, COUNTER, with_every_caller=True),
    Scenario(box_office.void_of_five_tickets, COUNTER),
    Scenario(box_office.exchange_above_limit, COUNTER),
    Scenario(box_office.payout_by_other_method, COUNTER),
    Scenario(door.scanning, SCAN, with_every_caller=True),
    Scenario(door.scanners, ("organizer", "admin")),
    Scenario(door.scanner_revocation, SALES),
    Scenario(finance.refunds, MONEY, with_every_caller=True),
    Scenario(finance.refund_without_key, MONEY),
    Scenario(finance.bank_transfers, MONEY),
    Scenario(finance.tax, MONEY),
    Scenario(finance.write_off, MONEY),
    Scenario(finance.unmatched_credits, MONEY),
    Scenario(messages.templates, POST, with_every_caller=True),
    Scenario(messages.webhooks, POST),
    Scenario(messages.messages, SALES),
    Scenario(messages.notices, SALES),
    Scenario(accounts.sessions),
    Scenario(accounts.credentials),
    Scenario(accounts.oauth),
    Scenario(team.members, ("admin",)),
    Scenario(team.privacy, PRIVACY),
    Scenario(team.data_export, PRIVACY),
    # The scenarios above run with a new organisation's defaults.
    Scenario(finance.settings, MONEY, with_every_caller=True),
    Scenario(operators.ctl_token),
    Scenario(operators.administration),
]
