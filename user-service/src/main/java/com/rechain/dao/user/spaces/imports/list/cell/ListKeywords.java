package com.rechain.dao.user.spaces.imports.list.cell;

import java.util.List;
import java.util.stream.Stream;

/**
 * Keywords, in the app's five languages, that hint at what a header or cell of an uploaded member
 * list means. They only choose the answer suggested to the uploader, and never make a column the
 * weight by themselves. A star is a wildcard.
 */
public enum ListKeywords {
    /** Headers of votes. */
    VOTES("vote* voting *stimm* voix voto* أصوات صوت تصويت*"),
    /** Headers of shares. */
    SHARES(
            """
            share* *holding* ownership stake* equity entitlement* weight* *anteil* *aktie* *stel MEA
            *gewicht* part parts quotité* tantième* millième* actions titres poids participaci*
            acciones alícuota* coef* títulos peso ponder* أسهم سهم حصص حصة ملكية وزن
            """),
    /** Headers of other amounts by which some groups vote. */
    SIZE(
            """
            units lots area m2 qm sq sqm percent* token* capital delegate* *fläche* *einlage*
            *kapital* Einheiten Prozent Delegierte surface superficie porcentaje aportaci* hect*
            مساحة وحدات نسبة
            """),
    /** Headers of payments. */
    FEE(
            """
            fee fees dues paid price value rent donation* *beitrag* *gebühr* *geld Miete Spende*
            *wert cotisation* loyer valeur mensual anual valor importe رسوم اشتراك قيمة
            """),
    /** Headers of other things that a list adds up. */
    SUMMED(
            """
            amount balance due owed arrears subs* hours guests tickets Betrag Saldo offen bezahlt
            *stunden Gäste montant solde payé heures cuota deuda pagado horas مبلغ رصيد ساعات
            """),
    /** Measures of the body. */
    BODY("kg kilo* lb lbs cm height Körper* Größe taille altura estatura كغ كجم كلغ طول"),
    /** Marks a column that is out of date. */
    OLD(
            """
            old previous prior last-year alt alte bisher* Vorjahr ancien* anterior* antigu* سابق*
            قديم*
            """),
    /** Marks the column that is up to date. */
    NEW("new current general* générau* neu neue aktuell* nouve* actuel* nuev* actual جديد* حالي*"),
    /** Headers of identifying numbers. */
    NUMBERING(
            """
            no nr num n id ref code *nummer *nr numéro house flat apt apartment unit lot plot Wohnung
            Parzelle licen* matricule código DNI رقم
            """),
    /** Headers of personal details that do not affect voting. */
    PERSONAL(
            """
            *phone* tel mobil* cell fax state country floor age *birth* born DOB gender sex joined*
            join since newsletter photo* consent GDPR IBAN *telefon* Handy Etage Alter Geburt*
            Jahrgang Geschlecht Anrede Eintritt* Beitritt* seit Foto* SEPA portable naissance sexe
            civilité entrée depuis móvil celular piso planta edad nacimiento sexo ingreso boletín
            هاتف جوال طابق عمر ميلاد جنس انضمام
            """),
    STREET(
            "street *address Straße Strasse Str Adresse *anschrift rue calle dirección domicilio عنوان شارع"),
    HOUSE_NUMBER("Hausn* Haus-Nr house-n* street-n*"),
    POSTCODE("zip postcode postal post-code PLZ Postleitzahl CP بريدي"),
    TOWN("city town Ort Wohnort Stadt ville commune localidad población ciudad مدينة"),
    COUNTRY("country Land pays país دولة بلد"),
    /** Headers of kinds of membership. */
    STATUS(
            """
            *status* standing membership type category class *art *typ Kategorie Mitgliedschaft
            statut état situation qualité catégorie estado situación condición tipo categoría حالة
            وضع صفة نوع فئة عضوية
            """),
    /** Headers of yes/no columns in which "no" means no right to vote. */
    ENTITLED(
            """
            vot* eligib* entitled activ* member current *stimm* *berechtigt* Wahlrecht aktiv*
            Mitglied actif membre électeur habilitad* vigente تصويت يحق نشط فعال
            """),
    /** Headers of the end of a membership. */
    END(
            """
            end ends ended until expir* exit leav* depart* termination *austritt* Abgang* bis Ende
            Mitgliedsende Ablauf* Kündig* fin sortie radiation jusqu* échéance hasta salida cese
            venc* انتهاء خروج انسحاب مغادرة استقالة
            """),
    /** Headers of free text. */
    REMARK(
            """
            note* remark* comment* tag tags label* info* *merk* Notiz* Hinweis* Kommentar* remarque*
            observa* nota* coment* ملاحظ*
            """),
    /** Says that a person has left, or has no vote. */
    GONE(
            """
            resign* deceased died passed-away lapsed expired expelled cancel* terminated suspend*
            withdr* inactiv* not-active former-member* former-owner* past-member* ex-member*
            has-left left-in left-20* moved-out non-voting no-vot* ineligible ausgetreten*
            ausgeschieden* ausgeschlossen* verstorben* gestorben gekündigt* inaktiv* ruhend*
            Austritt* Abgänge ehemalige-Mitglieder nicht-stimm* ohne-Stimm* kein-Stimm* démission*
            radié radiée radiés décéd* exclu exclue résili* inactif* ancien-membre anciens-membres
            anciens-adhérents sans-droit non-votant* de-baja bajas fallecid* expulsad* exsoci*
            ex-soci* sin-voto sin-derecho منسحب* انسحب* مستقيل* استقال* متوف* توفي* مفصول* موقوف*
            مشطوب* منتهي* مجمد* غير-نشط* لا-يحق
            verst ruht privado-de-voto privado-del-derecho impedid* voix-consultative
            """),
    /** Like GONE, but only in a status or a heading: elsewhere these words are ambiguous. */
    FORMER(
            """
            left leavers former past ex sold archived removed waiting applicant* guest* tenant*
            ehem* verkauft Warteliste Gast Gäste Mieter* ancien* parti partie sorti* vendu attente
            locataire* baja antigu* vendid* espera inquilin* سابق* انتظار مستأجر*
            """),
    /** Kinds of members who have no vote in some groups. */
    LIMITED(
            """
            honorary associate passiv* supporter observer Förder* Ehrenmitglied* honneur bienfaiteur
            honorari* فخري منتسب
            """),
    /** The status of a member who votes. */
    ORDINARY(
            """
            activ* current full regular ordinary member owner subscribed aktiv* ordentlich* Mitglied
            Vollmitglied Eigentümer* actif membre à-jour alta socio socia vigente نشط* فعال* عامل
            ساري*
            """),
    /** Cell values that identify a status column, whatever its header. */
    ACTIVE("activ* current aktiv* actif alta vigente نشط* فعال* ساري*"),
    /** Headers that mean a vote, or a part in a choir. */
    VOICE("Stimme Stimmlage Stimmgruppe voix صوت"),
    /** Words for "member", as in the header of a member number. */
    MEMBER("member* Mitgl* adhérent membre socio عضو*"),
    LOT("lot appartement vivienda"),
    /** Headers of offices, titles and employers. */
    OFFICE(
            "role position office title company organi* middle nickname Rolle Funktion Amt Titel Firma"
                    + " fonction société rol cargo empresa دور منصب"),
    /** As in "Votes per share". */
    RATE("per pro je par por لكل"),
    /** Titles that say "one member, one vote". */
    ONE_EACH(
            "member-one-vote member-has-one-vote one-vote-each Mitglied-hat-eine-Stimme Kopfprinzip"
                    + " personne-une-voix membre-une-voix socio-un-voto عضو-صوت-واحد"),
    /** Values that mean yes. */
    YES("yes y true x 1 ja j wahr oui o vrai sim sí s verdadero نعم"),
    /** Values that mean no. */
    NO("no n false 0 nein falsch non faux não falso لا"),
    /** Begins the row with the sum. */
    TOTAL(
            """
            total totals subtotal sum Summe Gesamt Gesamtsumme Zwischensumme insgesamt Ergebnis suma
            totales totaux somme المجموع الإجمالي
            """);

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<String> parts;

    ListKeywords(String words) {
        parts =
                Stream.of(words.strip().split("\\s+", -1))
                        .map(word ->
                                (word.startsWith("*") ? "" : " ")
                                        + spaced(word).strip()
                                        + (word.endsWith("*") ? "" : " "))
                        .toList();
    }

    /** Whether {@code text} has one of the words. */
    public boolean isIn(String text) {
        return anyIn(text, this);
    }

    /** Whether {@code text} is one of the words, and nothing else. */
    public boolean is(String text) {
        return parts.contains(spaced(text));
    }

    public static boolean isPersonal(String header) {
        return anyIn(header, PERSONAL, STREET, HOUSE_NUMBER, POSTCODE, TOWN);
    }

    public static boolean namesWeights(String header) {
        return anyIn(header, VOTES, SHARES);
    }

    public static boolean anyIn(String text, ListKeywords... hints) {
        String words = spaced(text);
        return Stream.of(hints).anyMatch(hint -> hint.parts.stream().anyMatch(words::contains));
    }

    /** The normalized words, each surrounded by spaces, without the Arabic article. */
    private static String spaced(String text) {
        return (" " + String.join(" ", Cells.words(text)) + " ").replace(" ال", " ");
    }
}
