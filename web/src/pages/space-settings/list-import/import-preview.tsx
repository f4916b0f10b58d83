// The preview that all list imports share: questions, the table of rows, and the submit button.
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { Button } from "../../../components/form/button";
import { Notice } from "../../../components/page/notice";
import { useDescribeError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { ChangeSummary, type FormatWeight } from "./change-summary";
import { ColumnMapping, type ColumnMeaning } from "./column-mapping";
import { ImportQuestions } from "./import-questions";
import { describeFileError } from "./list-file";
import { RowTable, type RowTableProps } from "./row-table";

const text = messages<typeof import("../../../i18n/tables.en.json")>("tables");

interface Props extends RowTableProps {
  slug: string;
  meanings: readonly ColumnMeaning[];
  summary: string;
  /** The label of the row that counts people in the totals. */
  people: string;
  format: FormatWeight | undefined;
  /** The submit button. It is shown once every question has an answer. */
  submitButton: ComponentChildren;
}

export function ImportPreview({ slug, meanings, summary, people, format, submitButton, ...table }: Props) {
  const describeError = useDescribeError();
  const { list } = table;
  const { preview, problem } = list;
  const { corrections = [] } = list.parseOptions;
  const root = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a correction removes the field that had the focus
  useEffect(() => {
    if (!root.current?.contains(document.activeElement)) {
      ((corrections.length > 0 && root.current?.querySelector<HTMLElement>("tbody input")) || root.current)?.focus();
    }
  }, [preview]);
  const isAnswered = preview.questions.every(({ parameter, chosen }) => chosen || parameter === "confirmRoles");
  const hasRows = preview.people + preview.leftOut.length + (preview.change?.unchanged ?? 0) > 0;
  const invalidRowCount = new Set(
    preview.leftOut.filter((row) => row.invalid).map((row) => `${row.number} ${row.text}`),
  ).size;
  return (
    <div ref={root} class="stack list-preview" tabIndex={-1} aria-busy={list.isLoading}>
      <ImportQuestions list={list} slug={slug} />
      {isAnswered && !hasRows && <Notice tone="danger">{text("unread")}</Notice>}
      {problem && (
        <p class="error" role="alert">
          {describeFileError(problem) ?? describeError(problem)}
        </p>
      )}
      {hasRows && <RowTable {...table} />}
      {corrections.length > 0 && (
        <p>
          <Button
            kind="small"
            label={text("correct.undo")}
            onClick={() => list.answer({ corrections: corrections.slice(0, -1) })}
          />
        </p>
      )}
      <ColumnMapping list={list} meanings={meanings} isOpen={isAnswered && !hasRows} />
      {hasRows && (summary || invalidRowCount > 0) && (
        <p role="status">
          {summary} {invalidRowCount > 0 && <strong>{text("mistakes", { count: invalidRowCount })}</strong>}
        </p>
      )}
      {isAnswered && preview.people > 0 && <ChangeSummary preview={preview} peopleLabel={people} format={format} />}
      {isAnswered && preview.people > 0 && (
        <fieldset class="stack list-send" disabled={list.isLoading}>
          {submitButton}
        </fieldset>
      )}
    </div>
  );
}
