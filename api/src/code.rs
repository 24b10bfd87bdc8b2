//! Error codes: the name, HTTP status and description of each.

use std::fmt;

macro_rules! codes {
    ($($status:literal $code:ident $name:literal $meaning:literal;)+) => {
        /// A machine-readable error code. Codes may be added but are never renamed.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Code {
            $(#[doc = $meaning] $code,)+
        }

        impl Code {
            /// All codes.
            pub const ALL: &[Self] = &[$(Self::$code),+];

            /// The value of the `code` field.
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$code => $name,)+ }
            }

            /// The HTTP status for this code.
            pub const fn status(self) -> u16 {
                match self { $(Self::$code => $status,)+ }
            }

            /// The description in the API reference.
            pub const fn meaning(self) -> &'static str {
                match self { $(Self::$code => $meaning,)+ }
            }
        }
    };
}

codes! {
    400 MalformedRequest "malformed_request" "The request cannot be parsed. `field` names the field or parameter.";
    400 UnknownField "unknown_field" "The request has an unknown field, named in `field`.";
    400 IdempotencyKeyRequired "idempotency_key_required" "This call needs an `Idempotency-Key`.";
    400 InvalidIdempotencyKey "invalid_idempotency_key"
        "`Idempotency-Key` must be sent once, with 1 to 255 printable ASCII characters.";
    400 UnauthorizedClient "unauthorized_client" "The client may not sign users in, or the redirect URI is not registered.";
    400 InvalidGrant "invalid_grant" "The code or refresh token is invalid, used or expired.";
    400 InvalidScope "invalid_scope" "The key does not have this scope.";
    400 UnsupportedGrantType "unsupported_grant_type" "There is no such `grant_type`.";
    400 InvalidNotice "invalid_notice" "The provider webhook has an invalid signature, is too old or is malformed.";
    400 Refused "refused" "The request was refused for a reason without its own code. See the status.";
    401 InvalidClient "invalid_client" "The API key does not exist or has expired.";
    401 WrongCredentials "wrong_credentials" "The email address, password or code is wrong.";
    401 SecondFactorRequired "second_factor_required" "This needs the `code` of an authenticator, or a passkey.";
    401 SessionOver "session_over" "The session has ended. Sign in again.";
    401 TokenRequired "token_required" "This call needs a token.";
    401 TokenExpired "token_expired" "The token has expired.";
    401 InvalidToken "invalid_token" "The token was not issued by this cluster.";
    403 NotAdmitted "not_admitted" "Holding seats requires a queue ticket that was called and claimed. Requesting a wheelchair space requires any queue ticket.";
    403 WrongToken "wrong_token" "The token is scoped to a queue ticket or to another showtime.";
    403 WrongRole "wrong_role" "The token does not have the required role.";
    403 WrongOrganisation "wrong_organisation" "The resource belongs to another organisation.";
    403 SignInAgain "sign_in_again" "Requires a sign-in within the last ten minutes, with a second factor if set up.";
    403 NotEligible "not_eligible" "This sale is restricted. Its `entry` resource lists the requirements.";
    403 Excluded "excluded" "The organiser has excluded this buyer, or this address, access code or sign-in, from the tour.";
    403 NoSuchInvitationCode "no_such_invitation_code" "The sale has no such invitation code.";
    403 OtherAddress "other_address" "The link is for an email address that the account has not confirmed.";
    403 OrganisationClosed "organisation_closed" "The organisation is closed.";
    403 ForeignOrigin "foreign_origin" "CSRF check failed: a cookie was sent from another origin.";
    403 GuestsNotAllowed "guests_not_allowed" "Guest access is disabled on this gateway.";
    403 CodeRequired "code_required" "These seats require an access code for their channel.";
    403 NoSuchCode "no_such_code" "The access code is invalid here or has expired.";
    403 NoPaymentProvider "no_payment_provider" "The order is not free, and no payment provider is configured.";
    403 OnlyOperators "only_operators" "The nodes accept this only from operators. `detail` names the command.";
    404 NoSuchShowtime "no_such_showtime" "There is no such showtime.";
    404 NoSuchRoom "no_such_room" "There is no such room.";
    404 NoSuchTicket "no_such_ticket" "There is no such ticket, or it is somebody else's.";
    404 NoSuchHold "no_such_hold" "There is no such hold, or it is somebody else's.";
    404 NoSuchOrder "no_such_order" "There is no such order, or it is somebody else's.";
    404 NoSuchOrganisation "no_such_organisation" "There is no such organisation.";
    404 NoSuchVenue "no_such_venue" "There is no such venue.";
    404 NoSuchEvent "no_such_event" "There is no such event.";
    404 NoSuchEntry "no_such_entry" "There is no such waitlist entry.";
    404 NoSuchExclusion "no_such_exclusion" "There is no such exclusion.";
    404 NoSuchPass "no_such_pass" "The order has no such pass or transfer.";
    404 NoSuchUser "no_such_user" "There is no such user.";
    404 NoSuchKey "no_such_key" "There is no such API key.";
    404 NoSuchNode "no_such_node" "There is no such node.";
    404 NoSuchGroup "no_such_group" "There is no such group.";
    404 NoSuchSink "no_such_sink" "There is no such sink.";
    404 NoSuchAccessCode "no_such_access_code" "The sale has no such personal access code.";
    404 NoSuchDelivery "no_such_delivery" "There is no such delivery, or it is no longer in the log.";
    404 NoSuchEndpoint "no_such_endpoint" "There is no such webhook endpoint.";
    409 NotLeased "not_leased" "Another relay holds the lease on the sink.";
    409 NotRelayed "not_relayed" "No relay is configured to deliver this.";
    404 NoSuchSignIn "no_such_sign_in" "The link has been used or has expired.";
    404 NoReceipt "no_receipt" "The queue ticket has not been entered in a draw.";
    404 NotFound "not_found" "There is nothing at this path.";
    404 NoDraw "no_draw" "Pages only: this queue has no draw.";
    405 MethodNotAllowed "method_not_allowed" "This path does not support this method.";
    408 BodyTooSlow "body_too_slow" "The body did not arrive in time. Nothing was done.";
    409 AlreadyExists "already_exists" "The resource already exists with different content.";
    409 AlreadyUsed "already_used" "Somebody else has entered this sale with this code, address or sign-in.";
    409 SharedCodeUsedUp "shared_code_used_up" "The shared access code has reached its limit of orders, or was removed.";
    409 HasPlace "has_place" "This person is already in this queue.";
    409 AddressTaken "address_taken" "Another account has this address or sign-in.";
    409 LastAdmin "last_admin" "The last admin of an organisation cannot leave.";
    409 LastWay "last_way" "The account's last sign-in method cannot be removed.";
    409 InUse "in_use" "The resource is still in use.";
    409 SaleRejects "sale_rejects" "The method of this sale is `reject`: nobody gets in.";
    409 NoWaitlist "no_waitlist" "This sale has no waitlist.";
    409 WaitlistNotOpen "waitlist_not_open"
        "People are waiting in the queue. The waitlist opens once the showtime has sold out.";
    409 PassNotValid "pass_not_valid" "The pass is void or unpaid, or its showtime was cancelled.";
    409 PassTransferred "pass_transferred" "The pass was transferred to somebody else.";
    409 AmountChanged "amount_changed" "The amount differs from the expected one. `amount` has the current amount.";
    409 PromoCodeExpired "promo_code_expired" "The promo code has expired.";
    409 PromoCodeUsedUp "promo_code_used_up" "The promo code has no uses left.";
    409 NotCounterSale "not_counter_sale" "Only a counter sale can be voided. Refund the order instead.";
    409 VoidPeriodOver "void_period_over" "A sale can be voided for 30 minutes. Refund the order instead.";
    409 OrderChanged "order_changed" "The order has changed since the sale, so it cannot be voided. Refund it instead.";
    409 PassRefunded "pass_refunded" "The price of the pass has been refunded, so it cannot be exchanged.";
    409 SeatRefundedBefore "seat_refunded_before" "The seat was refunded from this order. Sell it in a new order.";
    409 PassUsed "pass_used" "The pass has been scanned at the door.";
    409 TransferPending "transfer_pending" "A transfer of the pass is pending. Take it back first.";
    409 TransferAccepted "transfer_accepted" "The recipient has accepted the transfer.";
    409 TransferCanceled "transfer_canceled" "The sender took the transfer back.";
    409 TransfersNotAllowed "transfers_not_allowed" "The organiser does not allow transfers, or not yet.";
    409 CodesWithheld "codes_withheld" "The entry codes appear only shortly before the start.";
    409 BallotDrawn "ballot_drawn" "The ballot has been drawn, and takes no more entries.";
    409 BallotWithoutDates "ballot_without_dates" "The ballot has no date on sale, and takes no entries.";
    409 TooManyTransfers "too_many_transfers" "A pass can be sent at most ten times.";
    409 ReturnsNotAllowed "returns_not_allowed" "The organiser does not allow returns.";
    409 ReturnsClosed "returns_closed" "The deadline for returns has passed.";
    409 NobodyWaiting "nobody_waiting" "Returns need demand, and nobody on the waitlist wants this category.";
    409 BeaconMissing "beacon_missing" "The queue is waiting for the public randomness of its draw.";
    409 SeatsFit "seats_fit" "Matching seats are available: hold them instead of waiting.";
    409 NoLine "no_line" "This sale has no queue: hold seats directly.";
    409 WrongQueueState "wrong_queue_state" "Not allowed in the queue's current state, given in `state`.";
    409 LimitReached "limit_reached" "A fixed limit is reached, so a retry will not help. `detail` gives the remedy.";
    409 QueueFull "queue_full" "The queue is full.";
    409 NotCalledYet "not_called_yet" "The queue ticket has not been called yet. `ahead` counts those before it.";
    409 SeatsUnavailable "seats_unavailable" "Somebody else has some of the seats. `seats` names them.";
    409 NoSeatsFit "no_seats_fit" "No available seats match the request.";
    409 AreaFull "area_full" "The area has only `available` places left.";
    409 CapReached "cap_reached" "The round's cap leaves only `available` more places on this date. A later round may sell the rest.";
    409 SeatsPromised "seats_promised" "Only `available` more places can be held, because the winners of a ballot still need the others.";
    409 TurnNotRestorable "turn_not_restorable" "The place cannot get its turn back. `obstacle` says why.";
    409 HoldHasOrder "hold_has_order" "The hold already has an order.";
    409 HoldTotalReached "hold_total_reached" "The hold cannot be extended any further.";
    409 WrongOrderState "wrong_order_state" "Not allowed in the order's current state, given in `state`.";
    409 TooFewNodes "too_few_nodes" "Too few active nodes would remain. Use `force=true` to override.";
    409 HoldIsOffer "hold_is_offer" "The hold is a waitlist offer and cannot be changed.";
    409 PaymentInProgress "payment_in_progress" "Another payment of this order is under way.";
    409 SessionTotalReached "session_total_reached" "The time to choose seats cannot be extended any further.";
    409 DrawAnnounced "draw_announced"
        "The draw was publicly announced for `opensAt`. To draw earlier, change `opensAt`.";
    409 VenueTaken "venue_taken" "The venue has overlapping `showtimes`. Resolve with `alongside` or `replaces`.";
    409 ShowtimeCanceled "showtime_canceled" "The showtime was cancelled. Its buyers are refunded.";
    409 AlreadyOnSale "already_on_sale" "The showtime is published. Only its sale settings can be changed.";
    409 OpeningPassed "opening_passed" "The planned opening has passed. Set a new one, or send `openNow`.";
    409 Replaced "replaced" "This showtime was replaced by the one in `showtimeId`.";
    409 CannotMove "cannot_move" "The showtime cannot leave its shared group. `detail` says why.";
    409 NotDone "not_done" "The cluster operation failed. `detail` says why.";
    410 HoldGone "hold_gone" "The hold has ended. Its seats are free again.";
    410 TicketOver "ticket_over" "The queue ticket was abandoned, missed or already used.";
    410 SinkLapsed "sink_lapsed" "The sink fell behind, and events that it has not read are gone.";
    410 LinkOver "link_over" "Pages only: the link has expired.";
    412 VersionMismatch "version_mismatch" "The resource was modified concurrently. `actual` is its version.";
    412 HoldChanged "hold_changed" "Forms only: the hold's seats changed after the page was loaded.";
    413 BodyTooLarge "body_too_large" "The body is longer than 1 MiB, or than 16 MiB for a venue.";
    413 CommandTooLarge "command_too_large" "The command exceeds the cluster's size limit.";
    415 NotAFile "not_a_file" "Send the file as the raw body, not as part of a form.";
    415 NotAForm "not_a_form" "Forms only: the body is not form-encoded.";
    422 WeakPassword "weak_password" "The password is too short, or too easy to guess. `reason` says which.";
    422 NoPicture "no_picture" "The file is not a usable image. `detail` says why.";
    422 IdempotencyKeyReused "idempotency_key_reused" "The key was used before with another body.";
    422 OutOfBounds "out_of_bounds" "A field has an invalid value. `field` names it.";
    422 NoSuchSeat "no_such_seat" "The venue has no such seat. `seats` names it.";
    422 NoSuchArea "no_such_area" "The venue has no such area.";
    422 MoreThanDue "more_than_due" "The refund exceeds the refundable amount, given in `due`.";
    422 TooManySeats "too_many_seats" "A hold can have at most `max` seats.";
    422 BuyerLimit "buyer_limit" "One buyer can have no more than `max` seats of this showtime.";
    422 LeavesOrphan "leaves_orphan" "The selection would leave a single isolated seat, named in `seats`.";
    422 PaymentIdReused "payment_id_reused" "The id of the payment was used before for something else.";
    422 AddressLimit "address_limit" "Orders with one email address can total at most `max` seats of this showtime.";
    422 PromoCodeUnknown "promo_code_unknown" "The showtime has no such promo code.";
    422 TicketTypeNotAvailable "ticket_type_not_available" "The ticket type is not offered for this seat or buyer.";
    422 TicketTypeLimit "ticket_type_limit" "An order can have at most `max` tickets of this type.";
    422 WheelchairSpaceRequired "wheelchair_space_required" "Each companion ticket needs a wheelchair space in the order.";
    422 DifferenceUnpaid "difference_unpaid" "The new seats cost more. Take the difference, or waive it.";
    422 NotHeld "not_held" "The hold does not have these seats.";
    422 NotInOrder "not_in_order" "The order does not have these places, or not any more.";
    422 SeatNamedTwice "seat_named_twice" "A seat is named more than once.";
    422 NeedNotStated "need_not_stated" "These are accessible seats. Confirm the need with `accessible`.";
    422 NoSuchCategory "no_such_category" "The venue has no such price category.";
    422 PriceMissing "price_missing" "A price category has no price. `field` names it.";
    422 DraftIncomplete "draft_incomplete" "The draft lacks a field required for publishing, named in `field`.";
    422 UnknownTimeZone "unknown_time_zone" "There is no such time zone.";
    422 UnknownCard "unknown_card" "The payment provider does not recognise the card.";
    422 PaymentRefused "payment_refused" "The provider rejected the payment, for example as too small.";
    422 UnreadableFile "unreadable_file" "Invalid bank statement or payout list. `detail` says why. Nothing was booked.";
    422 InvalidPlan "invalid_plan" "The plan has mistakes. `problems` lists them.";
    422 WrongBeacon "wrong_beacon" "The randomness does not match the beacon's value for the round.";
    422 NothingChosen "nothing_chosen" "Forms only: no seat or order was selected.";
    426 UpgradeRequired "upgrade_required" "This endpoint requires a WebSocket upgrade.";
    429 TooManyRequests "too_many_requests" "Rate limit exceeded for your IP address or user, or too many large bodies at once. Nothing was done.";
    429 TooManyTries "too_many_tries" "Too many password, code or email attempts for this address or buyer.";
    429 ProofOfWorkRequired "proof_of_work_required" "Many wrong access codes came from this address. Send the code with a solved challenge.";
    431 HeadTooLarge "head_too_large" "The URL and headers are too long.";
    500 Internal "internal" "Something went wrong on our side.";
    503 NoGroups "no_groups" "The cluster has no group that can host the showtime.";
    503 AtCapacity "at_capacity" "The cluster has no room for more of this just now.";
    503 Unavailable "unavailable" "The resource is temporarily unavailable.";
    503 NoLeader "no_leader" "The group has no leader just now. Nothing was done.";
    503 Overloaded "overloaded" "The server is overloaded. Nothing was done.";
    503 OutcomeUnknown "outcome_unknown" "The request may still succeed. Retry with the same idempotency key.";
    503 KeySuspended "key_suspended" "The API key is suspended after a restore, until an admin confirms it. Keep the key, and retry.";
    503 ProviderUnavailable "provider_unavailable" "The payment provider cannot be reached just now. Nothing was charged.";
    503 DiskFull "disk_full" "A disk of the cluster is full.";
    503 ShortOfMemory "short_of_memory"
        "The nodes have too little memory for new venues, drafts and showtimes. Nothing was done. \
         Existing sales continue.";
    503 Upgrading "upgrading" "The cluster is being upgraded, and cannot do this yet.";
    503 NotReady "not_ready" "The gateway cannot serve yet. `detail` says why.";
    503 TooManyStreams "too_many_streams" "Too many streams are open. Poll every few seconds instead.";
    503 NoWayToNodes "no_way_to_nodes" "This gateway is not configured for cluster administration.";
}

impl Code {
    /// Looks up a code by name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|code| code.as_str() == name)
    }

    /// Whether this is a server error (5xx). A retry may succeed.
    pub const fn is_server_error(self) -> bool {
        self.status() >= 500
    }

    /// Whether this is a 404: the resource does not exist or belongs to somebody else.
    pub const fn is_absence(self) -> bool {
        self.status() == 404
    }
}

impl fmt::Display for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn codes_have_unique_names_and_error_statuses() {
        for &code in Code::ALL {
            assert_eq!(Code::named(code.as_str()), Some(code));
            assert_eq!(code.as_str().replace('_', ""), format!("{code:?}").to_lowercase());
            assert!((400..600).contains(&code.status()), "{code}");
        }
    }
}
