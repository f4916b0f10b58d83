import { api } from "../../../api/client";
import { fieldProblem, Problem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { useIdempotencyKey } from "../../../api/use-idempotency-key";
import type { FormValues } from "../../../components/form/form";
import { describeError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { requireWeight } from "../../../i18n/weight-input";
import { accessFromForm } from "../access-fields";
import { toSlug } from "./slug";

const text = messages<typeof import("../../../i18n/new-space.en.json")>("new-space");

/** Returns a function that creates a space from the form's values. Repeating it creates no second space. */
export function useCreateSpace(): (values: FormValues) => Promise<Schemas["Space"]> {
  const idempotencyKey = useIdempotencyKey();
  return async (values) => {
    const { name = "", slug = "", about = "", template, timeZone = "UTC" } = values;

    const body = {
      ...(template === "TOKEN_COMMUNITY"
        ? { token: tokenFromForm(values), visibility: "PUBLIC" as const }
        : { ...accessFromForm(values), joinWithoutWeight: false }),
      name,
      slug: toSlug(slug),
      about,
      template: template as Schemas["SpaceTemplate"],
      timeZone,
      countRepresented: true,
    };
    if (body.slug.length < 3) {
      throw fieldProblem("slug", text("address.short"));
    }
    try {
      return (await api.post("/api/v1/spaces", { body, key: idempotencyKey(body) })).data;
    } catch (problem) {
      throw problem instanceof Problem && problem.code === "slug-taken"
        ? fieldProblem("slug", describeError(problem))
        : problem;
    }
  };
}

function tokenFromForm(values: FormValues): Schemas["NewSpaceToken"] {
  const threshold = values["token.proposalThreshold"];
  const scale = { weightDecimals: Number(values["token.weightDecimals"]) };
  return {
    chainId: Number(values["token.chainId"]),
    contract: values["token.contract"]?.trim() ?? "",
    ...(threshold && { proposalThreshold: requireWeight("token.proposalThreshold", threshold, scale) }),
  };
}
