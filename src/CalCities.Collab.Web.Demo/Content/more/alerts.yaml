# The league asks for letters before a hearing.
scripts:
- stream: alert/202520260AB306
  acts:
  - at: -2 10:00
    by: staff
    do: alerts.call
    with:
      subject: Tell the Senate Housing Committee what AB 306 would cost your city
      ask: |
        AB 306 would freeze local building standards for homes until 2031. The committee hears it in two weeks.

        One fact from your own city counts for more than a page of argument. Our sample letter asks for it.
        Questions? Call league staff at (916) 555-0100.
      due: +4 17:00
      to: [Davis, Petaluma]
      members: [{ member: eq-chair, division: Sacramento Valley }, { member: eq-member-12, division: North Bay }]
      letter: { body: CS75, to: the Senate Housing Committee }
