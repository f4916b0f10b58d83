package com.rechain.dao.user.spaces.imports.list.cell;

import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** What a column of an uploaded member list holds, with its usual headers in five languages. */
@Schema(name = "ColumnMeaning")
public enum Meaning {
    USER_ID("id"),
    EMAIL(
            """
            mail confirmedEmail e-mail-address e-mail-1 e-mail-1-value primary-email
            E-Mail-Adresse Mailadresse correo correo-electrónico courriel adresse-e-mail
            adresse-mail adresse-de-messagerie البريد البريد-الإلكتروني
            """),
    HANDLE(
            """
            memberHandle username Benutzername usuario nombre-de-usuario identifiant
            nom-d'utilisateur pseudo اسم-المستخدم
            """),
    WEIGHT(
            """
            weight weights vote votes share shares voting-power Gewicht Stimme Stimmen
            Stimmgewicht Stimmrechte Anteil Anteile Geschäftsanteile Miteigentumsanteil
            Miteigentumsanteile MEA Aktien peso voto votos acciones participaciones coeficiente
            poids voix parts tantièmes millièmes الوزن الأصوات الأسهم الحصص
            """),
    ROLE("Rolle rol الدور"),
    NAME(
            """
            name full-name display-name vollständiger-Name nombre nombre-completo
            nombre-y-apellidos nom nom-complet الاسم الاسم-الكامل
            """),
    FIRST_NAME("first-name given-name forename Vorname nombre-de-pila prénom الاسم-الأول"),
    LAST_NAME(
            """
            last-name family-name surname Nachname Familienname apellido apellidos nom-de-famille
            اسم-العائلة الاسم-الأخير
            """),
    LANGUAGE("language locale Sprache idioma langue اللغة"),
    MESSAGE("Nachricht mensaje رسالة الرسالة"),
    IGNORED,
    MEMBER_NUMBER,
    /** The street, or the whole postal address. */
    STREET,
    HOUSE_NUMBER,
    POSTCODE,
    TOWN,
    COUNTRY;

    @SuppressWarnings("ImmutableEnumChecker") // The set is never changed.
    private final Set<String> headers;

    Meaning() {
        headers = Set.of();
    }

    Meaning(String words) {
        headers = Cells.plainSet(words);
    }

    boolean hasHeader(String plain) {
        return headers.contains(plain);
    }

    /** True for the constants before IGNORED; the later ones are only contact and register data. */
    public boolean decidesVote() {
        return compareTo(IGNORED) < 0;
    }

    /** Whether the column identifies the person. A list has one such column. */
    public boolean isPerson() {
        return this == USER_ID || this == EMAIL || this == HANDLE;
    }

    /** Whether it is a name or a part of one. */
    public boolean isName() {
        return this == NAME || this == FIRST_NAME || this == LAST_NAME;
    }

    /** Whether a list cannot have columns with both meanings. */
    public boolean excludes(Meaning other) {
        return isPerson() ? other.isPerson() : this == other && this != IGNORED;
    }

    /** How a column with this meaning names people. */
    public PersonReference.Kind kind() {
        return PersonReference.Kind.valueOf(name());
    }
}
