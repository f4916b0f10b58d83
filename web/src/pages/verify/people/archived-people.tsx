import { useState } from "preact/hooks";
import { type NamesById, readNames } from "../../../audit/register/people-file";
import { readRolls, voterLines } from "../../../audit/register/roll";
import type { ArchiveSource } from "../../../audit/verify/files/archive";
import { saveFile } from "../../../components/file/save-file";
import { Button } from "../../../components/form/button";
import { Await } from "../../../components/loading/await";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Section } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import { useLoaded } from "../use-loaded";
import { FileField } from "./file-field";
import { RegisterComparison } from "./register-comparison";
import { VoterList } from "./voter-list";

const text = messages<typeof import("../../../i18n/auditor.en.json")>("auditor");

const ArchivedReceipt = lazy(() => import("./archived-receipt"), ["ballot"], null, "at-once");

interface Props {
  /** An archive that has passed its checks. */
  source: ArchiveSource;
  isAnchored: boolean;
  loadNames: ((voteId: string) => Promise<NamesById>) | undefined;
  /** Called with whether the voters differ from the member list that the user has chosen as a file. */
  onCompared(differs: boolean): void;
}

/** Lists an archive's eligible voters, and lets the user compare them with a member list or check a receipt. */
export default function ArchivedPeople({ source, isAnchored, loadNames, onCompared }: Props) {
  const [namesFromFile, setNamesFromFile] = useState<NamesById | null>(null);
  const people = useLoaded(async () => {
    const rolls = await readRolls(source);
    const namesPerVote: NamesById[] = [];
    for (const { voteId } of rolls) {
      namesPerVote.push((await loadNames?.(voteId)) ?? new Map());
    }
    return { rolls, names: new Map(namesPerVote.flatMap((names) => [...names])) };
  }, source);
  const names = namesFromFile ?? people.data?.names ?? new Map();
  return (
    <>
      <Await of={people} fallback={<Skeleton />}>
        {({ rolls }) =>
          rolls.length > 0 && (
            <>
              <Section title={text("voters")}>
                <div class="stack">
                  <p>{text("voters.word")}</p>
                  {!loadNames && (
                    <FileField
                      label={text("names")}
                      hint={text("names.hint")}
                      read={readNames}
                      onRead={setNamesFromFile}
                    />
                  )}
                  <VoterList rolls={rolls} names={names} />
                  <p class="row" data-no-report>
                    <Button
                      icon="download"
                      label={text("voters.save")}
                      onClick={() =>
                        saveFile(new File(voterLines(rolls, names), `${text("voters.file")}.csv`, { type: "text/csv" }))
                      }
                    />
                  </p>
                </div>
              </Section>
              <RegisterComparison rolls={rolls} names={names} onCompared={onCompared} />
            </>
          )
        }
      </Await>
      <ArchivedReceipt find={async () => ({ source, names })} isAnchored={isAnchored} />
    </>
  );
}
