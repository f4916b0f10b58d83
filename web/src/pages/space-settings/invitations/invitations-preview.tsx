// Previews whom an imported list would invite, with which roles and weights, and has the button that sends it.
import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { LANGUAGES } from "../../../i18n/language";
import { messages } from "../../../i18n/messages";
import { formatList, formatNumber } from "../../../i18n/numbers";
import { formatWeight } from "../../../i18n/weights";
import { roleText } from "../../../rules/role-names";
import { ROLES } from "../../../rules/roles";
import type { ColumnMeaning } from "../list-import/column-mapping";
import { ImportPreview } from "../list-import/import-preview";
import type { PreviewedList } from "../list-import/use-import-preview";
import { INVITATION_DEFAULTS } from "../managed-space";

const text = messages<typeof import("../../../i18n/manage-invitations.en.json")>("manage-invitations");

const MEANINGS: readonly ColumnMeaning[] = [
  "IGNORED",
  "EMAIL",
  "HANDLE",
  "USER_ID",
  "NAME",
  "FIRST_NAME",
  "LAST_NAME",
  "WEIGHT",
  "ROLE",
  "LANGUAGE",
  "MESSAGE",
  "MEMBER_NUMBER",
  "STREET",
  "HOUSE_NUMBER",
  "POSTCODE",
  "TOWN",
  "COUNTRY",
];

type Row = Schemas["ListRow"];

interface Props {
  list: PreviewedList;
  space: Schemas["Space"];
  onSubmit(): Promise<unknown>;
  /** Called when one skipped person was invited separately. */
  onInvited(): void;
}

export function InvitationsPreview({ list, space, onSubmit, onInvited }: Props) {
  const { people, weightSum, weightDecimals } = list.preview;
  const weight = (amount: string) => formatWeight(amount, { ...space, weightDecimals });
  const elevatedRoles = ROLES.filter((role) => role !== "MEMBER" && list.preview.roles[role] !== undefined);
  const needsRoleConfirmation =
    elevatedRoles.length > 0 || list.preview.questions.some(({ parameter }) => parameter === "confirmRoles");
  const send =
    needsRoleConfirmation && !list.parseOptions.confirmRoles ? (
      <RoleQuestion list={list} elevatedRoles={elevatedRoles} />
    ) : (
      <p>
        <ActionButton kind="primary" onPress={onSubmit}>
          {list.preview.rows.some(({ changes }) => changes) ? text("apply") : text("send", { count: people })}
        </ActionButton>
      </p>
    );
  const added = list.preview.rows.filter((row) => row.addressless).length;
  const hasDecimals = !list.preview.questions.some(({ parameter }) => parameter === "weightDecimals");
  return (
    <ImportPreview
      list={list}
      slug={space.slug}
      meanings={MEANINGS}
      action={({ row }) => row && hasDecimals && <InviteAnyway row={row} slug={space.slug} onInvited={onInvited} />}
      submitButton={send}
      weight={weightSum ? weight : undefined}
      format={space.token ? undefined : weight}
      people={text("preview.people")}
      details={(row) => details(row, list)}
      summary={added > 0 ? text("preview.added", { number: added }) : ""}
    />
  );
}

/** A row's remarks. Values that the form sets for everyone are omitted, except for the role. */
function details(
  { role, language = "", message, addressless, person, changes, userId }: Row,
  { preview }: PreviewedList,
): string {
  const names: Record<string, string | undefined> = LANGUAGES;
  const has = (meaning: ColumnMeaning) => preview.columns.some((column) => column.meaning === meaning);
  return [
    changes && text(userId ? "row.member" : "row.invited"),
    addressless && text(person ? "row.shared" : "row.letter"),
    role && role !== "MEMBER" && roleText(role),
    has("LANGUAGE") && (names[language] ?? language),
    has("MESSAGE") && message,
  ]
    .filter(Boolean)
    .join(" · ");
}

function RoleQuestion({ list, elevatedRoles }: { list: PreviewedList; elevatedRoles: Schemas["Role"][] }) {
  const counts = elevatedRoles.map((role) => `${roleText(role)} (${formatNumber(list.preview.roles[role] ?? 0)})`);
  return (
    <>
      <legend>{counts.length > 0 ? text("roles.ask", { roles: formatList(counts) }) : text("roles.ask.column")}</legend>
      <p class="row">
        {list.preview.columns.some(({ meaning }) => meaning === "ROLE") && (
          <ActionButton kind="small primary" onPress={() => list.answer({ column: ["0:ROLE"] })}>
            {text("roles.no")}
          </ActionButton>
        )}
        <ActionButton kind="small" onPress={() => list.answer({ confirmRoles: true })}>
          {text("roles.yes")}
        </ActionButton>
      </p>
    </>
  );
}

/** An import skips people who have declined or left. This button invites one of them anyway. */
function InviteAnyway({ row, slug, onInvited }: { row: Row; slug: string; onInvited(): void }) {
  const [isSent, setSent] = useState(false);
  const { person, name, role, weight, message, language } = row;
  const invite = async () => {
    const invitee = person.includes("@")
      ? { email: person, ...(name && { name }) }
      : { [person.length === 36 ? "userId" : "handle"]: person };
    const offer = { ...(role && { role }), ...(weight && { weight }), ...(message && { message }) };
    const body = { ...INVITATION_DEFAULTS, ...invitee, ...offer, ...(language && { locale: language }) };
    await api.post("/api/v1/spaces/{idOrSlug}/invitations", { path: { idOrSlug: slug }, body });
    setSent(true);
    onInvited();
  };
  return isSent ? (
    <p role="status">{text("done.invited", { count: 1 })}</p>
  ) : (
    <ActionButton kind="small" onPress={invite}>
      {role && role !== "MEMBER" ? text("again.as", { role: roleText(role) }) : text("again")}
    </ActionButton>
  );
}
