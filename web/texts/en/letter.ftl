## Mails and tickets on paper. These are plain text. Subjects and texts are what a house may change.

letter-tickets-subject = Your tickets for { $show }, { $date }
letter-tickets-head = See you on { $day }
letter-tickets-text = Thank you for your order. At the door, show the codes on your phone or on paper.
letter-transfer-subject = Please pay for your order { $order }: { $show }
letter-transfer-head = Your seats are reserved
letter-transfer-text = Thank you for your order. We send your tickets as soon as your money has arrived.
letter-lapsed-subject = Your reservation has ended: { $show }
letter-lapsed-head = Your seats are no longer reserved
letter-lapsed-text = We’re sorry: the money for your order { $order } didn’t reach us in time.
letter-turn-subject = It’s your turn: { $show }
letter-turn-head = It’s your turn
letter-turn-text = You asked us to tell you when you reach the front of the queue. You can choose your seats now.
letter-reminder-subject = Reminder: { $show }, { $date }
letter-reminder-head = See you on { $day }
letter-reminder-text = Not long now. Here are your tickets again, so you have them to hand.
letter-moved-subject = New date for { $show }: { $date }
letter-moved-head = The show has moved to { $day }
letter-moved-text = We’re sorry for the change. Your order stays valid for the new date. If you can’t come, ask us for a refund.
letter-canceled-subject = Cancelled: { $show }, { $date }
letter-canceled-head = The show on { $day } is cancelled
letter-canceled-text = We’re sorry: the show can’t take place, and your order is cancelled.
letter-refund-subject = Your refund for { $show }
letter-refund-head = Your refund is on its way
letter-refund-text = This is about your order { $order }.

## What a house cannot change

letter-doors = Doors open at { $clock }
letter-reason = Reason: { $reason }
letter-moved-from = It was planned for { $when }.
letter-transfer-by = Please transfer { $amount }. It has to reach us by { $when }.
letter-do-not-pay = Please don’t pay for this order. Money that you have already sent comes back to you.
letter-still-unpaid = Your order is not paid yet.
letter-turn-by = Come in by { $clock }, the venue’s time. If you are later, open the link anyway: you can rejoin at the front.
letter-turn-short = Your turn for { $show }. Come in by { $clock }: { $link }
letter-back = You get { $amount } back, the way you paid. It may take a few days to show in your account.
letter-tickets-left = The tickets below stay valid. Any others of this order no longer get anyone in.
letter-no-tickets = This order has no valid tickets.
letter-open-tickets = Open my tickets
letter-open-place = Choose my seats
letter-place-secret = Anyone who has the link can take your place. If you are not in this queue, ignore this email.
letter-attached = To print your tickets, open the attached PDF.
letter-code = Entry code for { $seat }. If you can’t see it, open your tickets with the link below.
letter-paid = Order { $number }, { $amount } paid.
letter-questions = Questions? { $ways }
letter-paper-title = Tickets for { $show }, { $date }
letter-paper-how = Show this code at the door, on paper or on your phone. Anyone who has a copy can use your ticket.
letter-file-tickets = tickets
letter-file-calendar = calendar

## For organisers

letter-trial = [Test]
letter-sample-name = Firstname Lastname
letter-sample-show = Sample Show
letter-sample-venue = Main Hall
letter-sample-section = Stalls
letter-sample-reason = the reason you give
letter-off-subject = Webhooks to { $host } are switched off
letter-off-text = Your endpoint at { $host } has stopped taking events, so it gets no new ones. Once it works again, switch it on: it then gets the events that were already waiting for it.
letter-off-button = Open the endpoint
