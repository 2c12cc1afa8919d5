//! Tests of `bootstrap::client::jaas`.

use fencepost_conformance::testing::bootstrap::option;

#[test]
fn values_are_read_as_kafka_reads_them() {
    for (options, password) in [
        (r#"username="u" password="a b;=\"c";"#, Some("a b;=\"c")),
        ("password = 'p==' username = u ;", Some("p==")),
        (r"password='a\\b\'\$\t\101\477';", Some("a\\b'$\tA'7")),
        (r#"serviceName="" password="p";"#, Some("p")),
        (r#"password="old" /* password="x" */ password=#new$; // password="y""#, Some("#new$")),
        (r#"username="password=x";"#, None),
        (r#"password="unclosed;"#, None),
    ] {
        assert_eq!(option(&format!("Module required {options}"), "password").as_deref(), password);
    }
}
