import { useState } from "preact/hooks";
import type { Schemas } from "../../api/types";
import { recount, voteFile } from "../../check/recount";
import type { BallotTable } from "../../check/table";
import { saveFile } from "../../parts/file/save-file";
import { Press } from "../../parts/form/press";
import { Icon } from "../../parts/picture/icon";
import { words } from "../../words/words";
import { type Finding, Findings } from "./findings";
import { type ReadTable, readTable } from "./read-table";

const text = words<typeof import("../../words/check.en.json")>("check");

interface Props {
  proposal: Schemas["Proposal"];
  result: Schemas["ResultView"];
  table: BallotTable | null;
  onRead(table: BallotTable): void;
}

/** Counts every ballot again in the browser, and offers the files for other programs. */
export function CountAgain({ proposal, result, onRead }: Props) {
  const { cast } = result.result;
  const [found, setFound] = useState<{ table: ReadTable; findings: Finding[] } | null>(null);
  const vote = { rules: proposal.rules ?? {}, choices: proposal.choices };
  const press = async () => {
    const table = await readTable(proposal.id);
    onRead(table);
    const counting = table.piles.filter(({ weight }) => weight > 0n);
    const ballots = counting.reduce((all, pile) => all + pile.ballots, 0n);
    const weight = counting.reduce((all, pile) => all + pile.ballots * pile.weight, 0n);
    const hash = await recount(vote, result.result, table.piles, table.represented);
    setFound({
      table,
      findings: [
        { title: text("count.file"), isRight: table.isWhole },
        {
          title: text("count.sum", { count: Number(ballots), weight }),
          isRight: `${ballots} ${weight}` === `${cast.ballots} ${cast.weight}`,
        },
        { title: text("count.result"), isRight: hash === result.resultHash },
      ],
    });
  };
  const save = (name: string, type: string, content: BlobPart) =>
    saveFile(new File([content], `${name}-${proposal.number}.${type === "text/csv" ? "csv" : "json"}`, { type }));
  return (
    <div class="stack">
      <p>{text("count.hint", { count: Number(cast.ballots) })}</p>
      <div role="status">{found && <Findings of={found.findings} />}</div>
      <div class="row">
        {found === null ? (
          <Press kind="primary" onPress={press}>
            {text("count.begin")}
          </Press>
        ) : (
          <>
            <button type="button" class="button small" onClick={() => save("ballots", "text/csv", found.table.bytes)}>
              <Icon name="download" />
              {text("count.save-table")}
            </button>
            <button
              type="button"
              class="button small"
              onClick={() =>
                save("vote", "application/json", voteFile(vote, result.result.eligible, found.table.piles))
              }
            >
              <Icon name="download" />
              {text("count.save-vote")}
            </button>
          </>
        )}
      </div>
      {found && <p class="quiet small">{text("count.tools")}</p>}
    </div>
  );
}
