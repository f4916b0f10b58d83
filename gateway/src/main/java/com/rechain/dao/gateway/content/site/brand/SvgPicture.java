package com.rechain.dao.gateway.content.site.brand;

import com.github.weisj.jsvg.SVGDocument;
import com.github.weisj.jsvg.parser.LoaderContext;
import com.github.weisj.jsvg.parser.SVGLoader;
import com.github.weisj.jsvg.renderer.NullPlatformSupport;
import com.github.weisj.jsvg.view.FloatSize;
import com.github.weisj.jsvg.view.ViewBox;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import javax.xml.namespace.QName;
import javax.xml.stream.XMLEventReader;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.events.Attribute;
import javax.xml.stream.events.StartElement;
import javax.xml.stream.events.XMLEvent;

/** A logo or icon in SVG. It is served unchanged, in UTF-8. */
record SvgPicture(SVGDocument document, String source, double ratio) implements BrandPicture {
    private static final QName ROOT = new QName("http://www.w3.org/2000/svg", "svg");

    /** The XML declaration, which is removed because it names the original encoding. */
    private static final Pattern DECLARATION = Pattern.compile("^\\s*<\\?xml[^>]*\\?>\\s*");

    private static final int SAMPLE_PIXELS = 64;

    static SvgPicture read(String name, byte[] file) {
        String source = DECLARATION.matcher(TextFile.read(name, file)).replaceFirst("");
        StartElement root = root(name, source);
        SVGDocument document =
                new SVGLoader().load(() -> events(source), null, LoaderContext.createDefault());
        if (document == null) {
            throw new UnusableFileException(name, "it is not an SVG picture");
        }
        SvgPicture picture = new SvgPicture(document, source, ratio(root, document));
        if (!picture.showsSomething(name)) {
            throw new UnusableFileException(
                    name,
                    "it shows nothing. A picture in it must be embedded, and not be a file beside it");
        }
        return picture;
    }

    /** Parses the whole file, because browsers show nothing if any part is malformed. */
    private static StartElement root(String name, String source) {
        try {
            XMLEventReader events = events(source);
            StartElement root = null;
            while (events.hasNext()) {
                XMLEvent event = events.nextEvent();
                if (root == null && event.isStartElement()) {
                    root = event.asStartElement();
                }
            }
            if (root == null || !root.getName().equals(ROOT)) {
                throw new UnusableFileException(
                        name,
                        "it does not begin with <svg xmlns=\"" + ROOT.getNamespaceURI() + "\">");
            }
            if (root.getAttributeByName(new QName("viewBox")) == null && !hasSize(root)) {
                throw new UnusableFileException(
                        name, "its first element has neither viewBox nor width and height");
            }
            return root;
        } catch (XMLStreamException e) {
            throw new UnusableFileException(
                    name,
                    "it is damaged in line %d, or is not an SVG picture"
                            .formatted(
                                    e.getLocation() == null ? 1 : e.getLocation().getLineNumber()));
        }
    }

    private static double ratio(StartElement root, SVGDocument document) {
        FloatSize size = hasSize(root) ? document.size() : document.viewBox().size();
        return size.width / size.height;
    }

    private static boolean hasSize(StartElement root) {
        return isLength(root, "width") && isLength(root, "height");
    }

    /** A percentage does not count, because it says nothing about the picture's own size. */
    private static boolean isLength(StartElement root, String attribute) {
        Attribute value = root.getAttributeByName(new QName(attribute));
        return value != null && !value.getValue().strip().endsWith("%");
    }

    /** Allows internal entities, which some editors declare, but loads no external ones. */
    private static XMLEventReader events(String source) throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setXMLResolver((_, _, _, _) -> InputStream.nullInputStream());
        return factory.createXMLEventReader(new StringReader(source));
    }

    private boolean showsSomething(String name) {
        BufferedImage sample =
                new BufferedImage(SAMPLE_PIXELS, SAMPLE_PIXELS, BufferedImage.TYPE_INT_ARGB);
        Graphics2D target = sample.createGraphics();
        try {
            draw(target, new Rectangle2D.Double(0, 0, SAMPLE_PIXELS, SAMPLE_PIXELS));
        } catch (RuntimeException e) {
            throw new UnusableFileException(
                    name, "it cannot be drawn (%s). Save its texts as paths".formatted(e));
        } finally {
            target.dispose();
        }
        int[] pixels = sample.getRGB(0, 0, SAMPLE_PIXELS, SAMPLE_PIXELS, null, 0, SAMPLE_PIXELS);
        return Arrays.stream(pixels).anyMatch(pixel -> pixel >>> 24 != 0);
    }

    @Override
    public String extension() {
        return "svg";
    }

    @Override
    public byte[] content() {
        return source.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void draw(Graphics2D target, Rectangle2D area) {
        document.renderWithPlatform(NullPlatformSupport.INSTANCE, target, new ViewBox(area));
    }
}
