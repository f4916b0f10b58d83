// The entry point: lists all routes and starts the app.
import { prefetchProposal, prefetchSpace, prefetchStart } from "./shell/prefetch";
import type { Route } from "./shell/router";
import { startApp } from "./shell/start";

/** The build reads this list by a pattern, so keep the order of `path`, `load` and `messages`. */
const routes: Route[] = [
  { path: "/", load: () => import("./pages/home/home"), messages: ["home"], prefetch: prefetchStart },
  { path: "/auditor", load: () => import("./pages/verify/auditor/auditor"), messages: ["check"] },
  { path: "/code", load: () => import("./pages/mail-links/letter-code"), messages: ["link"] },
  { path: "/forgot-password", load: () => import("./pages/auth/forgot-password"), messages: ["register"] },
  { path: "/imprint", load: () => import("./pages/site/imprint"), messages: ["legal", "not-found"] },
  { path: "/link", load: () => import("./pages/mail-links/mail-link"), messages: ["account", "link", "sign-in"] },
  { path: "/m/:id", load: () => import("./pages/meeting/member/member"), messages: ["link", "meeting"] },
  { path: "/m/:id/auditor", load: () => import("./pages/verify/auditor/auditor"), messages: ["check"] },
  { path: "/m/:id/chair", load: () => import("./pages/meeting/chair/chair"), messages: ["meeting"] },
  { path: "/m/:id/desk", load: () => import("./pages/meeting/desk/desk"), messages: ["meeting"] },
  { path: "/m/:id/edit", load: () => import("./pages/meeting/plan/edit-meeting"), messages: ["meeting"] },
  {
    path: "/m/:id/letters",
    load: () => import("./pages/meeting/print/letters"),
    messages: ["meeting", "meeting-print"],
  },
  { path: "/m/:id/list", load: () => import("./pages/meeting/print/list"), messages: ["meeting", "meeting-print"] },
  {
    path: "/m/:id/minutes",
    load: () => import("./pages/meeting/minutes/minutes"),
    messages: ["link", "meeting", "meeting-minutes"],
  },
  { path: "/m/:id/screen", load: () => import("./pages/meeting/screen/screen"), messages: ["meeting"] },
  { path: "/m/:id/sheet", load: () => import("./pages/meeting/sheet/sheet"), messages: ["meeting"] },
  { path: "/me", load: () => import("./pages/account/activity/my-votes"), messages: ["account", "me"] },
  {
    path: "/me/delegations",
    load: () => import("./pages/account/activity/my-delegations"),
    messages: ["account", "delegation", "me"],
  },
  {
    path: "/me/settings",
    load: () => import("./pages/account/settings/profile"),
    messages: ["account", "files", "settings"],
  },
  {
    path: "/me/settings/data",
    load: () => import("./pages/account/settings/personal-data"),
    messages: ["account", "settings"],
  },
  {
    path: "/me/settings/devices",
    load: () => import("./pages/account/settings/devices"),
    messages: ["account", "settings"],
  },
  {
    path: "/me/settings/sign-in",
    load: () => import("./pages/account/settings/sign-in-methods"),
    messages: ["account", "settings"],
  },
  { path: "/me/written", load: () => import("./pages/account/activity/my-proposals"), messages: ["account", "me"] },
  { path: "/not-found", load: () => import("./pages/site/not-found"), messages: ["not-found"] },
  {
    path: "/notifications",
    load: () => import("./pages/account/notifications/inbox"),
    messages: ["account", "notifications"],
  },
  {
    path: "/notifications/settings",
    load: () => import("./pages/account/notifications/notification-settings"),
    messages: ["account", "notification-settings", "settings"],
  },
  { path: "/operator", load: () => import("./pages/operator/overview"), messages: ["account", "operator"] },
  { path: "/operator/accounts", load: () => import("./pages/operator/accounts"), messages: ["account", "operator"] },
  {
    path: "/operator/audit-log",
    load: () => import("./pages/operator/audit-log"),
    messages: ["account", "operator", "roles"],
  },
  { path: "/operator/operators", load: () => import("./pages/operator/operators"), messages: ["account", "operator"] },
  { path: "/operator/spaces", load: () => import("./pages/operator/spaces"), messages: ["account", "operator"] },
  {
    path: "/p/:id",
    load: () => import("./pages/proposal/proposal"),
    messages: ["proposal", "rules"],
    prefetch: prefetchProposal,
  },
  { path: "/p/:id/auditor", load: () => import("./pages/verify/auditor/auditor"), messages: ["check"] },
  { path: "/p/:id/ballot", load: () => import("./pages/mail-links/ballot-link"), messages: ["link", "proposal"] },
  { path: "/p/:id/check", load: () => import("./pages/proposal/audit/audit"), messages: ["check"] },
  { path: "/p/:id/turnout", load: () => import("./pages/proposal/turnout/turnout"), messages: ["account", "turnout"] },
  { path: "/privacy", load: () => import("./pages/site/privacy"), messages: ["legal", "not-found"] },
  { path: "/register", load: () => import("./pages/auth/register/register"), messages: ["account", "register"] },
  {
    path: "/s/:slug",
    load: () => import("./pages/space/space"),
    messages: ["roles", "space"],
    prefetch: prefetchSpace,
  },
  {
    path: "/s/:slug/begin",
    load: () => import("./pages/spaces/space-onboarding/space-onboarding"),
    messages: ["account", "space-onboarding"],
  },
  {
    path: "/s/:slug/delegates",
    load: () => import("./pages/delegation/profile/delegates"),
    messages: ["members", "roles", "space"],
  },
  {
    path: "/s/:slug/delegates/:who",
    load: () => import("./pages/delegation/profile/profile"),
    messages: ["voting-record"],
  },
  {
    path: "/s/:slug/log",
    load: () => import("./pages/space/log/log"),
    messages: ["roles", "rules", "space", "space-log"],
  },
  { path: "/s/:slug/meetings", load: () => import("./pages/meeting/plan/meetings"), messages: ["roles", "space"] },
  {
    path: "/s/:slug/meetings/new",
    load: () => import("./pages/meeting/plan/new-meeting"),
    messages: ["account", "meeting-plan"],
  },
  {
    path: "/s/:slug/members",
    load: () => import("./pages/space/members/members"),
    messages: ["members", "roles", "space"],
  },
  { path: "/s/:slug/minutes", load: () => import("./pages/minutes/minutes"), messages: ["minutes"] },
  {
    path: "/s/:slug/rules",
    load: () => import("./pages/space/rules"),
    messages: ["roles", "rules", "space", "space-rules"],
  },
  {
    path: "/s/:slug/settings",
    load: () => import("./pages/space-settings/overview"),
    messages: ["account", "manage", "roles"],
  },
  {
    path: "/s/:slug/settings/about",
    load: () => import("./pages/space-settings/about"),
    messages: ["access", "account", "files", "manage", "roles"],
  },
  {
    path: "/s/:slug/settings/auditors",
    load: () => import("./pages/space-settings/auditors"),
    messages: ["account", "auditor", "manage", "roles"],
  },
  {
    path: "/s/:slug/settings/comments",
    load: () => import("./pages/space-settings/moderation"),
    messages: ["account", "manage", "manage-comments", "roles"],
  },
  {
    path: "/s/:slug/settings/decisions",
    load: () => import("./pages/space-settings/decisions"),
    messages: ["account", "manage", "manage-decisions", "roles"],
  },
  {
    path: "/s/:slug/settings/exports",
    load: () => import("./pages/space-settings/exports"),
    messages: ["account", "manage", "roles"],
  },
  {
    path: "/s/:slug/settings/invitations",
    load: () => import("./pages/space-settings/invitations"),
    messages: ["account", "manage", "manage-invitations", "roles", "tables"],
  },
  {
    path: "/s/:slug/settings/members",
    load: () => import("./pages/space-settings/members"),
    messages: ["account", "manage", "manage-members", "roles"],
  },
  {
    path: "/s/:slug/settings/requests",
    load: () => import("./pages/space-settings/join-requests"),
    messages: ["account", "manage", "manage-members", "roles"],
  },
  {
    path: "/s/:slug/settings/rules",
    load: () => import("./pages/space-settings/rules"),
    messages: ["account", "manage", "manage-rules", "roles", "rules"],
  },
  {
    path: "/s/:slug/settings/trustees",
    load: () => import("./pages/space-settings/trustees"),
    messages: ["account", "manage", "roles", "secret"],
  },
  {
    path: "/s/:slug/settings/webhooks",
    load: () => import("./pages/space-settings/webhooks"),
    messages: ["account", "manage", "manage-webhooks", "roles"],
  },
  {
    path: "/s/:slug/settings/weights",
    load: () => import("./pages/space-settings/weights"),
    messages: ["account", "manage", "manage-weights", "roles", "tables"],
  },
  {
    path: "/s/:slug/vote",
    load: () => import("./pages/delegation/voting-power/voting-power"),
    messages: ["delegation", "roles", "space"],
  },
  {
    path: "/s/:slug/vote/give",
    load: () => import("./pages/delegation/delegate/delegate"),
    messages: ["account", "delegation"],
  },
  { path: "/signing-in", load: () => import("./pages/auth/oidc-callback"), messages: ["account", "sign-in"] },
  { path: "/spaces", load: () => import("./pages/spaces/directory"), messages: ["roles", "space", "spaces"] },
  {
    path: "/spaces/new",
    load: () => import("./pages/spaces/create/create-space"),
    messages: ["access", "account", "new-space", "rules"],
  },
  { path: "/status", load: () => import("./pages/site/status"), messages: ["status"] },
  {
    path: "/stop-mails",
    load: () => import("./pages/mail-links/unsubscribe"),
    messages: ["link", "notification-settings"],
  },
  { path: "/terms", load: () => import("./pages/site/terms"), messages: ["legal", "not-found"] },
  { path: "/trustee", load: () => import("./pages/mail-links/trustee-link"), messages: ["secret"] },
  {
    path: "/u/:handle",
    load: () => import("./pages/account/public-profile/public-profile"),
    messages: ["person", "roles"],
  },
  { path: "/verify", load: () => import("./pages/verify/verify"), messages: ["check"] },
  { path: "/write", load: () => import("./pages/write/write"), messages: ["account", "roles", "write"] },
  { path: "/write/:id", load: () => import("./pages/write/edit-draft"), messages: ["account", "write"] },
];

if (DEV) {
  routes.push({
    path: "/parts",
    load: () => import("./pages/gallery/gallery"),
    messages: ["ballot", "editor", "result", "rules"],
  });
}

void startApp(routes);
