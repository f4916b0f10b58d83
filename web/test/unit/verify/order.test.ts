// The order of a meeting's steps is that of MeetingOrder in `tally`, whose test reads the same file.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { breachOf } from "../../../src/audit/meeting/order";

const QUESTIONS = { "+": "MOTION", "@": "MOTION", "~": "AMENDMENT", "*": "SECOND_ROUND" };
const ENDINGS = { "=": "DECIDED", "?": "SEALED", x: "CANCELED", o: "EMPTY" };

function stepOf(word) {
  const [first, second, third] = word;
  if (word.length > 3) {
    return ["hall", "postal"].includes(word) ? { kind: "notice", isPostal: word === "postal" } : { kind: word };
  }
  if (third) {
    return { kind: "opened", itemId: first, voteId: second, question: QUESTIONS[third], isAfterwards: third === "@" };
  }
  return second === "!"
    ? { kind: "amended", itemId: first }
    : { kind: "ended", voteId: first, ending: ENDINGS[second] };
}

it.each(readFileSync(new URL("../../../../contracts/meeting-order.txt", import.meta.url), "utf8").match(/^[^#\n].*/gm))(
  "%s",
  (line) => {
    const [words, breach] = line.split(": ");
    const steps = words.split(" ").map(stepOf);

    expect(breachOf(steps.slice(0, -1))).toBeNull();
    expect(breachOf(steps) ?? "none").toBe(breach);
  },
);
