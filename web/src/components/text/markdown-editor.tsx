// A text area for Markdown, with a toolbar and a preview.
import { useRef, useState } from "preact/hooks";
import { messages } from "../../i18n/messages";
import { Button } from "../form/button";
import { TextArea } from "../form/field";
import { lazy } from "../loading/lazy";
import { Icon, type IconName } from "../picture/icon";
import { applyFormat, type FormatKind } from "./markdown-formatting";

const text = messages<typeof import("../../i18n/editor.en.json")>("editor");

/** The parser is large, and few users open the preview. */
const Markdown = lazy(() => import("./markdown"), [], null);

const TOOLBAR: readonly [FormatKind, IconName][] = [
  ["heading", "heading"],
  ["bold", "bold"],
  ["list", "list"],
  ["link", "link"],
];

interface Props {
  name: string;
  label: string;
  hint?: string;
  value: string;
  rows?: number;
  onChange(value: string): void;
}

export function MarkdownEditor({ value, onChange, rows = 10, ...field }: Props) {
  const root = useRef<HTMLDivElement>(null);
  const [isPreview, setPreview] = useState(false);
  const insertFormat = (kind: FormatKind) => {
    const area = root.current?.querySelector("textarea");
    if (!area) {
      return;
    }
    const marked = applyFormat(kind, value, area.selectionStart, area.selectionEnd, text(`example.${kind}`));
    area.value = marked.text;
    onChange(marked.text);
    area.focus();
    area.setSelectionRange(marked.start, marked.end);
  };
  return (
    <div ref={root} class={isPreview ? "editor previewing" : "editor"}>
      <TextArea
        {...field}
        rows={rows}
        value={value}
        onInput={({ currentTarget }) => onChange(currentTarget.value)}
        // Leaves the preview when the keyboard or an error link focuses the text area.
        onFocus={() => setPreview(false)}
      />
      {isPreview && (
        <div class="preview">
          {value.trim() === "" ? <p class="quiet">{text("nothing")}</p> : <Markdown>{value}</Markdown>}
        </div>
      )}
      <div class="editor-tools">
        {!isPreview &&
          TOOLBAR.map(([kind, icon]) => (
            <button
              key={kind}
              type="button"
              class="icon-button"
              aria-label={text(kind)}
              title={text(kind)}
              onClick={() => insertFormat(kind)}
            >
              <Icon name={icon} />
            </button>
          ))}
        <Button
          kind="small"
          label={text(isPreview ? "write" : "preview")}
          aria-pressed={isPreview}
          onClick={() => setPreview(!isPreview)}
        />
      </div>
    </div>
  );
}
