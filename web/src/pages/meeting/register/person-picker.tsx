import { useRef, useState } from "preact/hooks";
import { Button } from "../../../components/form/button";
import { Field } from "../../../components/form/field";
import { ignoreEnter } from "../../../components/form/ignore-enter";
import { Icon } from "../../../components/picture/icon";
import { useDescribeError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import type { SearchablePerson } from "./people-search";
import type { MemberRegister } from "./use-register";
import { MemberName } from "./with-register";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

const MAX_MATCHES = 6;

interface Props {
  name: string;
  label: string;
  register?: MemberRegister;
  find(typed: string): readonly SearchablePerson[] | Promise<readonly SearchablePerson[]>;
  /** The ids of the chosen people. */
  value: readonly string[];
  /** Allows several people. Without it, a new choice replaces the previous one. */
  multiple?: boolean;
  onChange(ids: string[]): void;
}

/** Picks people by name. A name that is typed but not picked blocks the form, so it is not silently lost. */
export function PersonPicker({ name, label, register, find, value, multiple = false, onChange }: Props) {
  const describeError = useDescribeError();
  const [typed, setTyped] = useState("");
  const [found, setFound] = useState<readonly SearchablePerson[] | Error | null>(null);
  const latest = useRef("");
  const onType = async (next: string) => {
    latest.current = next;
    setTyped(next);
    const answer = next.trim() === "" ? null : await Promise.resolve(find(next.trim())).catch((cause: Error) => cause);
    if (latest.current === next) {
      setFound(answer);
    }
  };
  const choose = (id: string) => {
    onChange(multiple ? [...new Set([...value, id])] : [id]);
    void onType("");
  };
  return (
    <div class="stack tight person-picker">
      <Field
        name={name}
        label={label}
        type="search"
        autocomplete="off"
        placeholder={text("search")}
        pattern="\s*"
        title={text("choose")}
        maxLength={100}
        value={typed}
        onInput={({ currentTarget }) => onType(currentTarget.value)}
        onKeyDown={ignoreEnter}
      />
      <div class="entry-actions" aria-live="polite">
        {value.map((id) => (
          <button
            key={id}
            type="button"
            class="button small toggle"
            aria-pressed
            onClick={() => onChange(value.filter((one) => one !== id))}
          >
            <MemberName id={id} register={register} />
            <Icon name="close" />
          </button>
        ))}
        {found instanceof Error ? (
          <p class="error">{describeError(found)}</p>
        ) : found?.length === 0 ? (
          <p class="quiet">{text("not-found")}</p>
        ) : (
          found
            ?.slice(0, MAX_MATCHES)
            .map((person) => (
              <Button
                key={`found/${person.id}`}
                kind="small"
                icon="plus"
                label={<bdi>{person.name}</bdi>}
                onClick={() => choose(person.id)}
              />
            ))
        )}
      </div>
    </div>
  );
}

/** A picker of members for forms that read their `FormData`. It submits each id under `name`. */
export function MembersField({
  name,
  label,
  register,
  multiple = false,
  except,
  initial = [],
}: Pick<Props, "name" | "label" | "multiple"> & {
  register: MemberRegister;
  except?: string;
  initial?: string[] | undefined;
}) {
  const [ids, setIds] = useState(initial);
  const find = (typed: string) => register.searchMembers(typed).filter(({ id }) => id !== except);
  return (
    <>
      <PersonPicker {...{ name, label, register, multiple, find }} value={ids} onChange={setIds} />
      {ids.map((id) => (
        <input key={id} type="hidden" name={name} value={id} />
      ))}
    </>
  );
}
