import com.github.luben.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.Scanner;
import net.jpountz.lz4.LZ4FrameInputStream;
import org.xerial.snappy.SnappyInputStream;

/** The codecs that Python lacks, for records.py. For each line `CODEC HEX`, it prints the plain bytes in hexadecimal, or `corrupt`. */
public final class Decompress {
    private Decompress() { }

    public static void main(String[] arguments) {
        for (Scanner lines = new Scanner(System.in); lines.hasNextLine();) {
            String[] words = lines.nextLine().split(" ", -1);
            try (InputStream plain = open(words[0], new ByteArrayInputStream(HexFormat.of().parseHex(words[1])))) {
                System.out.println(HexFormat.of().formatHex(plain.readAllBytes()));
            } catch (IOException | RuntimeException problem) {
                System.out.println("corrupt");
            }
        }
    }

    private static InputStream open(String codec, InputStream packed) throws IOException {
        return switch (codec) {
            case "2" -> new SnappyInputStream(packed);
            case "3" -> new LZ4FrameInputStream(packed);
            case "4" -> new ZstdInputStream(packed);
            default -> throw new IOException("unknown codec " + codec);
        };
    }
}
