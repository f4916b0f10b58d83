import { api } from "../../api/client";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { ActionButton } from "../../components/form/action-button";
import { ButtonLink } from "../../components/form/button";
import { Section } from "../../components/page/page";
import { ProgressBar } from "../../components/picture/progress-bar";
import { PersonById } from "../../connected/person";
import { messages } from "../../i18n/messages";
import { formatRolesFrom } from "../../rules/role-names";
import { isAtLeast } from "../../rules/roles";
import type { ProposalContext } from "./proposal-context";

const text = messages<typeof import("../../i18n/proposal.en.json")>("proposal");

interface Props {
  proposal: Schemas["Proposal"];
  context: ProposalContext;
  onChange(): void;
}

/** The signatures that a proposal needs before its vote opens, with the button to sign. */
export default function SignaturesSection({ proposal, context, onChange }: Props) {
  const { id, signing } = proposal;
  const signatures = useGet("/api/v1/proposals/{id}/sign", { path: { id } });
  if (signing === null) {
    return null;
  }
  const refresh = () => {
    signatures.reload();
    onChange();
  };
  const hasSigned = signatures.data?.some(({ userId }) => userId === context.id) ?? false;
  const missing = signing.required - signing.signed;
  return (
    <Section title={text("signatures")}>
      <div class="card stack">
        <p>
          <strong>{text("signatures.missing", { count: missing })}</strong>
        </p>
        <ProgressBar label={text("signatures")} part={String(signing.signed)} whole={String(signing.required)} />
        {signatures.data && signatures.data.length > 0 && (
          <ul class="signers" aria-label={text("signatures.by")}>
            {signatures.data.map(({ userId }) => (
              <li key={userId}>
                <PersonById id={userId} />
              </li>
            ))}
          </ul>
        )}
        <SignButton id={id} minRole={signing.role} context={context} hasSigned={hasSigned} onChange={refresh} />
      </div>
    </Section>
  );
}

interface SignProps {
  id: string;
  minRole: Schemas["SpaceRole"];
  context: ProposalContext;
  hasSigned: boolean;
  onChange(): void;
}

/** The button to sign or unsign, or the reason why the user cannot sign. */
function SignButton({ id, minRole, context, hasSigned, onChange }: SignProps) {
  const path = { id };
  if (hasSigned) {
    const remove = () => api.delete("/api/v1/proposals/{id}/sign", { path }).then(onChange);
    return (
      <>
        <p>{text("signed")}</p>
        <ActionButton onPress={remove}>{text("unsign")}</ActionButton>
      </>
    );
  }
  if (context.id === null) {
    return <ButtonLink label={text("sign.guest")} href="#sign-in" />;
  }
  if (context.isAuthor) {
    return <p class="quiet">{text("sign.own")}</p>;
  }
  if (context.member === undefined) {
    return <span class="skeleton-line" />;
  }
  if (!isAtLeast(context.role, minRole)) {
    return <p class="quiet">{text("sign.role", { roles: formatRolesFrom(minRole) })}</p>;
  }
  return (
    <ActionButton kind="primary" onPress={() => api.post("/api/v1/proposals/{id}/sign", { path }).then(onChange)}>
      {text("sign")}
    </ActionButton>
  );
}
