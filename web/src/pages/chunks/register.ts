// Keeps the modules that let a meeting's officers find people in one file: see "The build" in web/README.md.
import "../meeting/register/officer-input";
import "../meeting/register/person-picker";
import "../meeting/register/short-list";
import "../meeting/register/use-register";
import "../meeting/register/with-register";
