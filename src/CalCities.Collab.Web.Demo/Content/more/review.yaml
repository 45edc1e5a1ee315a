# Staff's review of the bills on which they took positions. Nothing here is the league's real word.
scripts:
- stream: bill-review/20252026
  acts:
  - at: -30 09:00
    by: staff
    do: reviews.mark
    with:
      area: hced
      changes:
      - { shown: Open, to: { bill: AB 306, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: SB 79, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 648, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 557, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 650, verdict: Tracked, rewrite: "" } }
  - at: -30 09:00
    by: staff
    do: reviews.mark
    with:
      area: eq
      changes:
      - { shown: Open, to: { bill: SB 72, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: SB 501, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 1153, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 996, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: SB 454, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: SB 496, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 810, verdict: Tracked, rewrite: "" } }
  - at: -30 09:00
    by: staff
    do: reviews.mark
    with:
      area: rt
      changes:
      - { shown: Open, to: { bill: SB 346, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: SB 74, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 1265, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 330, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: SB 87, verdict: Tracked, rewrite: "" } }
  - at: -30 09:00
    by: staff
    do: reviews.mark
    with:
      area: tcpw
      changes:
      - { shown: Open, to: { bill: SB 63, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 647, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 891, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: SB 720, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 544, verdict: Tracked, rewrite: "" } }
  - at: -30 09:00
    by: staff
    do: reviews.mark
    with:
      area: cs
      changes:
      - { shown: Open, to: { bill: SB 490, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 492, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 424, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: SB 456, verdict: Tracked, rewrite: "" } }
  - at: -30 09:00
    by: staff
    do: reviews.mark
    with:
      area: gtlr
      changes:
      - { shown: Open, to: { bill: AB 259, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 339, verdict: Tracked, rewrite: "" } }
  - at: -30 09:00
    by: staff
    do: reviews.mark
    with:
      area: ps
      changes:
      - { shown: Open, to: { bill: SB 758, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: AB 476, verdict: Tracked, rewrite: "" } }
      - { shown: Open, to: { bill: SB 274, verdict: Tracked, rewrite: "" } }
