// Shows an auditor the minutes of a vote or meeting. They are HTML, because generating a PDF needs an account.
import "../../chunks/verdict";
import { useRef } from "preact/hooks";
import { Button } from "../../../components/form/button";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { messages } from "../../../i18n/messages";
import type { Block } from "../../minutes/blocks";
import { copyWithoutControls, savePage } from "../../proposal/audit/report/save-page";
import { useLoaded } from "../use-loaded";
import type { Audit, AuditSubject } from "./audit-api";
import { loadMinutes } from "./load-minutes";

const text = messages<typeof import("../../../i18n/auditor.en.json")>("auditor");

interface Props {
  audit: Audit;
  subject: AuditSubject;
  archive: File;
}

export default function AuditedMinutes({ audit, subject, archive }: Props) {
  const page = useRef<HTMLDivElement>(null);
  const minutes = useLoaded(() => loadMinutes(audit, subject, archive), archive);
  return (
    <Await of={minutes} fallback={<Skeleton />}>
      {(parts) => (
        <>
          <p class="quiet">{text("minutes.word")}</p>
          <Button
            icon="download"
            label={text("minutes.save")}
            onClick={() => page.current && savePage(parts[0]?.title ?? "", copyWithoutControls(page.current))}
          />
          <div ref={page} class="prose minutes">
            <h3 data-no-report>{parts[0]?.title}</h3>
            {parts
              .flatMap(({ blocks }) => blocks)
              .map((block, i) => (
                <BlockView key={i} {...block} />
              ))}
          </div>
        </>
      )}
    </Await>
  );
}

function BlockView({ type, text: words, rows = [] }: Block) {
  switch (type) {
    case "CHAPTER":
    case "SECTION":
      return <h3 dir="auto">{words}</h3>;
    case "HEADING":
      return <h4 dir="auto">{words}</h4>;
    case "SUBHEADING":
    case "EMPHASIS":
    case "PROFILE":
      return (
        <p dir="auto">
          <strong>{words}</strong>
        </p>
      );
    case "PARAGRAPH":
    case "PICTURE":
      return <p dir="auto">{words}</p>;
    case "LIST":
      return (
        <ul>
          {rows.map(([item], i) => (
            <li key={i}>{item}</li>
          ))}
        </ul>
      );
    case "TABLE":
      return <TableView rows={rows} />;
    case "QR_CODE":
      return <code class="hash">{rows[0]?.[0]}</code>;
    case "FACTS":
    case "HASHES":
    case "SIGNATURES":
      return (
        <dl class="named-values">
          {rows.map(([name, value], i) => (
            <div key={i}>
              <dt>{name}</dt>
              <dd dir="auto" class={type === "HASHES" ? "hash" : undefined}>
                {value || "…"}
              </dd>
            </div>
          ))}
        </dl>
      );
  }
}

function TableView({ rows: [head = [], ...rows] }: { rows: string[][] }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it
    <div class="scroll" tabIndex={0}>
      <table>
        <thead>
          <tr>{head.map((cell, i) => (cell ? <th key={i}>{cell}</th> : <td key={i} />))}</tr>
        </thead>
        <tbody>
          {rows.map((row, i) => (
            <tr key={i}>
              {row.map((cell, at) => (
                <td key={at} dir="auto">
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
