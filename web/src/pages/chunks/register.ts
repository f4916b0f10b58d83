// Bundles the modules that load a meeting's members and space into one chunk: see "The build" in web/README.md.
import "../meeting/agenda/with-space-facts";
import "../meeting/register/officer-input";
import "../meeting/register/person-picker";
import "../meeting/register/show-more-list";
import "../meeting/register/use-register";
import "../meeting/register/with-register";
