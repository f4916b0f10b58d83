// Bundles the modules shared by the meeting officers' pages into one chunk: see "The build" in web/README.md.
import "../meeting/chair/order";
import "../meeting/core/attendance-bar";
import "../meeting/core/vote/cancel-vote-button";
import "../meeting/register/register-order";
import "../meeting/register/use-reload-on-change";
