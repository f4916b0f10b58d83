// A search field that searches while the user types.
import { useEffect, useRef } from "preact/hooks";
import { messages } from "../../i18n/messages";
import { Button } from "../form/button";
import { useId } from "../form/use-id";
import { Icon } from "../picture/icon";

const text = messages<typeof import("../../i18n/common.en.json")>("common");
const DEBOUNCE_MS = 300;

interface Props {
  /** The accessible name and placeholder: "Search proposals". */
  label: string;
  value: string;
  /** Gets the text at each pause in typing. */
  onSearch(text: string): void;
  /** Whether only exact names match. It then searches on submit only. */
  isExact?: boolean;
  /** The number of results, announced to screen readers. */
  status?: string | undefined;
}

export function SearchField({ label, value, onSearch, isExact = false, status }: Props) {
  const id = useId();
  const timer = useRef<ReturnType<typeof setTimeout>>();
  const field = useRef<HTMLInputElement>(null);
  const sent = useRef(value);
  useEffect(() => () => clearTimeout(timer.current), []);
  useEffect(() => {
    // The value was changed from outside, such as by a reset button.
    if (field.current && value !== sent.current) {
      field.current.value = sent.current = value;
    }
  }, [value]);
  const search = () => {
    clearTimeout(timer.current);
    sent.current = field.current?.value.trim() ?? "";
    onSearch(sent.current);
  };
  const scheduleSearch = () => {
    clearTimeout(timer.current);
    timer.current = setTimeout(search, DEBOUNCE_MS);
  };
  const send = (event: Event) => {
    event.preventDefault();
    search();
  };
  return (
    // compat html.elements.search: older browsers take it for a plain element, and read its role.
    // biome-ignore lint/a11y/noRedundantRoles: see above.
    <search class="search" role="search">
      <form class="field" onSubmit={send}>
        <label for={id} class="hidden">
          {label}
        </label>
        <Icon name="search" />
        <input
          id={id}
          ref={field}
          type="search"
          dir="auto"
          placeholder={label}
          defaultValue={value}
          maxLength={100}
          onInput={isExact ? undefined : scheduleSearch}
        />
        {isExact && <Button type="submit" label={text("search")} />}
        <span class="hidden" role="status">
          {status}
        </span>
      </form>
    </search>
  );
}
