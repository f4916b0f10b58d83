// Mock routes that export the ballots and the result of a vote as files.
import { canonicalJson } from "../app-code.mjs";
import { archiveOf } from "../archive.mjs";
import { ballotBox, hash, OVER, sendRaw } from "../ballot-box.mjs";
import { ApiError, Download } from "../server.mjs";
import { workbook } from "../workbook.mjs";

/** A table as the file that was asked for. */
function fileOf(name, { query }, table) {
  const isWorkbook = query.get("format") === "xlsx";
  const content = isWorkbook ? workbook(table.split("\n").map((line) => line.split(","))) : table;
  return new Download(`${name}.${isWorkbook ? "xlsx" : "csv"}`, content);
}

export default (data) => {
  const { findUnsealed, allBallots, count, resultOf } = ballotBox(data);
  const csv = (proposal) =>
    `\ufeffvoterId,choiceText,choice,weight,castWeight,reason,castAt,revision,ballotHash\r\n${allBallots(proposal)
      .sort((one, other) => (one.voterId < other.voterId ? -1 : 1))
      .map((one) =>
        [
          one.voterId,
          "",
          canonicalJson(one.choice),
          one.weight,
          one.castWeight,
          one.reason ?? "",
          one.castAt,
          one.revision,
          one.ballotHash,
        ]
          .map((cell) => (/[",;\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell))
          .join(","),
      )
      .join("\r\n")}\r\n`;

  return {
    "GET /api/v1/proposals/{id}/ballots/export/vote-file": (asked) => {
      const proposal = findUnsealed(asked);
      if (!OVER.has(proposal.state)) {
        throw new ApiError(404, "result-not-ready", { endsAt: proposal.endsAt });
      }
      const { id, choices, rules } = proposal;
      const ballots = allBallots(proposal).map(({ choice, weight }) => ({ choice, weight }));
      const file = JSON.stringify({ choices, rules, eligible: count(proposal).eligible, ballots });
      const headers = { "Content-Disposition": `attachment; filename="vote-${id}.json"` };
      return sendRaw(asked.response, 200, "application/json", file, headers);
    },
    "GET /api/v1/proposals/{id}/ballots/export/archive": (asked) => {
      const proposal = findUnsealed(asked);
      const zip = archiveOf(data.log, proposal, resultOf(proposal), allBallots(proposal));
      const headers = { "Content-Disposition": `attachment; filename="archive-${proposal.id}.zip"` };
      return sendRaw(asked.response, 200, "application/zip", zip, headers);
    },
    "GET /api/v1/proposals/{id}/ballots/export": (asked) => fileOf("ballots", asked, csv(findUnsealed(asked))),
    "GET /api/v1/proposals/{id}/ballots/export/checksum": (asked) =>
      sendRaw(asked.response, 200, "text/plain", `SHA256 (ballots.csv) = ${hash(csv(findUnsealed(asked)))}\n`),
    "GET /api/v1/proposals/{id}/result/export": (asked) => {
      const { scores } = count(findUnsealed(asked));
      return fileOf(
        "result",
        asked,
        `option,score\n${scores.map(({ label, score }) => `${label},${score}\n`).join("")}`,
      );
    },
  };
};
