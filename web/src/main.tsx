import "./common";
import { askForProposal, askForSpace } from "./shell/first";
import type { Route } from "./shell/router";
import { start } from "./shell/start";

/** Every page: its address, its file and its words. */
const routes: Route[] = [
  { path: "/", load: () => import("./pages/home"), words: ["home"] },
  { path: "/forgot-password", load: () => import("./pages/forgot-password"), words: ["register"] },
  { path: "/imprint", load: () => import("./pages/imprint"), words: ["legal", "not-found"] },
  { path: "/link", load: () => import("./pages/link"), words: ["account", "link", "sign-in"] },
  { path: "/me", load: () => import("./pages/me"), words: ["account", "me"] },
  { path: "/me/delegations", load: () => import("./pages/me/delegations"), words: ["account", "delegation", "me"] },
  { path: "/me/settings", load: () => import("./pages/settings"), words: ["account", "files", "settings"] },
  { path: "/me/settings/data", load: () => import("./pages/settings/data"), words: ["account", "settings"] },
  { path: "/me/settings/devices", load: () => import("./pages/settings/devices"), words: ["account", "settings"] },
  { path: "/me/settings/sign-in", load: () => import("./pages/settings/sign-in"), words: ["account", "settings"] },
  { path: "/me/written", load: () => import("./pages/me/written"), words: ["account", "me"] },
  { path: "/not-found", load: () => import("./pages/not-found"), words: ["not-found"] },
  { path: "/notifications", load: () => import("./pages/notifications"), words: ["account", "notifications"] },
  {
    path: "/notifications/settings",
    load: () => import("./pages/notifications/settings"),
    words: ["account", "notification-settings", "settings"],
  },
  { path: "/operator", load: () => import("./pages/operator"), words: ["account", "operator"] },
  {
    path: "/operator/audit-log",
    load: () => import("./pages/operator/audit-log"),
    words: ["account", "operator", "roles"],
  },
  { path: "/operator/operators", load: () => import("./pages/operator/operators"), words: ["account", "operator"] },
  { path: "/operator/spaces", load: () => import("./pages/operator/spaces"), words: ["account", "operator"] },
  {
    path: "/p/:id",
    load: () => import("./pages/proposal"),
    words: ["proposal", "roles", "rules"],
    ask: askForProposal,
  },
  { path: "/p/:id/ballot", load: () => import("./pages/ballot-link"), words: ["link", "proposal"] },
  { path: "/p/:id/check", load: () => import("./pages/check"), words: ["ballot", "check"] },
  { path: "/p/:id/turnout", load: () => import("./pages/turnout"), words: ["account", "turnout"] },
  { path: "/privacy", load: () => import("./pages/privacy"), words: ["legal", "not-found"] },
  { path: "/register", load: () => import("./pages/register"), words: ["account", "register"] },
  {
    path: "/s/:slug",
    load: () => import("./pages/space"),
    words: ["roles", "space"],
    ask: askForSpace,
  },
  { path: "/s/:slug/begin", load: () => import("./pages/space-begin"), words: ["account", "roles", "space-begin"] },
  { path: "/s/:slug/log", load: () => import("./pages/space-log"), words: ["roles", "space", "space-log"] },
  { path: "/s/:slug/members", load: () => import("./pages/space-members"), words: ["members", "roles", "space"] },
  {
    path: "/s/:slug/rules",
    load: () => import("./pages/space-rules"),
    words: ["roles", "rules", "space", "space-rules"],
  },
  { path: "/s/:slug/settings", load: () => import("./pages/manage"), words: ["account", "manage", "roles"] },
  {
    path: "/s/:slug/settings/about",
    load: () => import("./pages/manage/about"),
    words: ["access", "account", "files", "manage", "roles"],
  },
  {
    path: "/s/:slug/settings/comments",
    load: () => import("./pages/manage/comments"),
    words: ["account", "manage", "manage-comments", "roles"],
  },
  {
    path: "/s/:slug/settings/decisions",
    load: () => import("./pages/manage/decisions"),
    words: ["account", "manage", "manage-decisions", "roles"],
  },
  {
    path: "/s/:slug/settings/exports",
    load: () => import("./pages/manage/exports"),
    words: ["account", "manage", "roles"],
  },
  {
    path: "/s/:slug/settings/invitations",
    load: () => import("./pages/manage/invitations"),
    words: ["account", "manage", "manage-invitations", "roles", "tables"],
  },
  {
    path: "/s/:slug/settings/members",
    load: () => import("./pages/manage/members"),
    words: ["account", "manage", "manage-members", "roles"],
  },
  {
    path: "/s/:slug/settings/requests",
    load: () => import("./pages/manage/requests"),
    words: ["account", "manage", "manage-members", "roles"],
  },
  {
    path: "/s/:slug/settings/rules",
    load: () => import("./pages/manage/rules"),
    words: ["account", "manage", "manage-rules", "roles", "rules"],
  },
  {
    path: "/s/:slug/settings/webhooks",
    load: () => import("./pages/manage/webhooks"),
    words: ["account", "manage", "manage-webhooks", "roles"],
  },
  {
    path: "/s/:slug/settings/weights",
    load: () => import("./pages/manage/weights"),
    words: ["account", "manage", "manage-weights", "roles", "tables"],
  },
  { path: "/s/:slug/vote", load: () => import("./pages/space-vote"), words: ["delegation", "roles", "space"] },
  { path: "/s/:slug/vote/give", load: () => import("./pages/space-give"), words: ["account", "delegation"] },
  { path: "/signing-in", load: () => import("./pages/signing-in"), words: ["account", "sign-in"] },
  { path: "/spaces", load: () => import("./pages/spaces"), words: ["roles", "space", "spaces"] },
  {
    path: "/spaces/new",
    load: () => import("./pages/new-space"),
    words: ["access", "account", "new-space", "rules"],
  },
  { path: "/status", load: () => import("./pages/status"), words: ["status"] },
  { path: "/stop-mails", load: () => import("./pages/stop-mails"), words: ["link", "notification-settings"] },
  { path: "/terms", load: () => import("./pages/terms"), words: ["legal", "not-found"] },
  { path: "/u/:handle", load: () => import("./pages/person"), words: ["person", "roles"] },
  { path: "/write", load: () => import("./pages/write"), words: ["account", "editor", "roles", "write"] },
  { path: "/write/:id", load: () => import("./pages/draft"), words: ["account", "editor", "write"] },
];

if (DEV) {
  routes.push({
    path: "/parts",
    load: () => import("./pages/parts"),
    words: ["ballot", "editor", "result", "rules"],
  });
}

void start(routes);
