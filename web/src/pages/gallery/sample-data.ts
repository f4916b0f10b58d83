// Sample data for the component gallery.

export const STATES = [
  "DRAFT",
  "SIGNING",
  "PENDING",
  "ACTIVE",
  "TALLYING",
  "COMPLETED",
  "DEFEATED",
  "NO_QUORUM",
  "TIED",
  "VETOED",
  "CHALLENGE",
  "EXECUTED",
  "CANCELED",
] as const;

export const PEOPLE = [
  "Ada Okafor",
  "Grace Lindqvist",
  "Mei Tanaka",
  "ليلى حداد",
  "Jonas Weber",
  "Friederike Schönhauser-Wackernagel von der Lindenallee",
];

export const MARKDOWN = `From June to August the north quay lies **empty until noon**. We would:

1. mark a lane of *forty metres*,
2. put up two ladders and a [lifebuoy](https://example.org).

> Boats keep the south quay at all hours.

### What it costs

| What | Euro |
|---|---|
| Ladders | 840 |
| Lifebuoy | 95 |

    npm start

A link that is not safe loses its address: [press me](javascript:alert(1)). <b>HTML stays text.</b>
`;

/** Neither file exists, so this also shows how a removed picture looks. */
export const FILES = `![The north quay at noon](/images/${"a".repeat(32)}-1200x500-8fb0c4)

[plan.pdf](/files/${"b".repeat(32)} "1234567 bytes")`;

export const TURNOUT = {
  ballots: 12,
  voters: 50,
  quorum: { base: "TURNOUT", comparison: "GE", measured: "12", left: "12", right: "20", reached: false },
  leading: "For",
  winners: [],
};
