// The form of a delegation: its scope, its delegates, and its end date.
import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { Field } from "../../../components/form/field";
import { Form } from "../../../components/form/form";
import { toast } from "../../../components/overlay/toast";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { navigate } from "../../../shell/router";
import { type DelegationScope, isSameScope } from "../scope";
import { DelegatePicker } from "./delegate-picker";
import { ScopeFields } from "./scope-fields";
import { type DelegateShare, toValidShares } from "./shares";

const text = messages<typeof import("../../../i18n/delegation.en.json")>("delegation");

interface Props {
  slug: string;
  spaceId: string;
  /** The user's existing delegations. */
  sets: readonly Schemas["DelegationSet"][];
  scope: DelegationScope;
  initialDelegates: readonly DelegateShare[];
}

export function DelegationForm({ slug, spaceId, sets, scope: initialScope, initialDelegates }: Props) {
  const [scope, setScope] = useState(initialScope);
  const [chosen, setChosen] = useState(initialDelegates);
  const replaces = !isSameScope(scope, initialScope) && sets.some((set) => isSameScope(set.scope, scope));
  const send = async ({ until = "", topic = "" }) => {
    const delegates = toValidShares(chosen);
    // The delegation lasts until the end of the chosen day.
    const expiresAt = until && new Date(`${until}T23:59:59`).toISOString();
    const wanted = scope.kind === "TOPIC" ? { ...scope, topic: topic.trim() } : scope;
    const body = { scope: wanted, delegates, ...(expiresAt && { expiresAt }) };
    await api.put("/api/v1/spaces/{idOrSlug}/delegations", { path: { idOrSlug: slug }, body });
    toast(text("given.toast"));
    await navigate(`/s/${slug}/vote`);
  };
  return (
    <Form
      action={text("give.send")}
      onSubmit={send}
      secondaryAction={<a href={`/s/${slug}/vote`}>{text("give.cancel")}</a>}
    >
      <ScopeFields spaceId={spaceId} scope={scope} onChange={setScope} />
      {replaces && <Notice>{text("replaces")}</Notice>}
      <DelegatePicker slug={slug} scope={scope} chosen={chosen} onChange={setChosen} />
      <Field name="until" type="date" label={text("until.label")} min={tomorrow()} />
    </Form>
  );
}

function tomorrow(): string {
  const day = new Date(Date.now() + 24 * 3_600_000);
  // The Swedish format is YYYY-MM-DD, as date inputs expect.
  return day.toLocaleDateString("sv");
}
