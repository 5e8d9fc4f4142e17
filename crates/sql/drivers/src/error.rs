//! Says which part of an address is wrong.

use fencelab::{say, wording::Lang};

/// Why an address can't be used. Any of its words may belong to a password, so an error holds only
/// names from our own lists.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum UrlError {
    /// There's no text at all.
    Empty,
    /// It's of no server that we know.
    Scheme,
    /// It has this scheme of another kind of database.
    OtherDatabase(&'static str),
    /// The password seems to have a sign that ends it.
    Password,
    /// This part can't be read.
    Malformed(Part),
    /// This part still has a placeholder such as `${DB_HOST}`.
    Unexpanded(Part),
    /// A quote isn't closed.
    Quote,
    /// A word among `host=… port=…` isn't such a pair.
    Keyword,
    /// A parameter stands inside another part, as in `/shop;user=li`.
    Separator,
    /// The parameter with this name has a value that we can't use.
    Value(&'static str),
    /// The parameter with this name picks the server in a way that we don't follow.
    Unsupported(&'static str),
    /// The environment variable with this name has a value that we can't use.
    VariableValue(&'static str),
    /// The environment variable with this name picks the server in a way that we don't follow.
    UnsupportedVariable(&'static str),
    /// A parameter sets the isolation level, which a verdict depends on.
    Isolation,
    /// It lists several MySQL servers, or more or fewer ports than hosts.
    Hosts,
    /// It asks for an encrypted connection.
    Tls,
    /// The environment variable with this name does.
    TlsVariable(&'static str),
}

/// A part of an address.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Part {
    /// All of it.
    Whole,
    /// The user's name.
    User,
    /// The host's name or IP address.
    Host,
    /// The port.
    Port,
    /// The database's name.
    Database,
}

impl Part {
    fn name(self, lang: Lang) -> String {
        match self {
            Self::Whole => say!(lang, zh: "地址", en: "the address"),
            Self::User => say!(lang, zh: "用户名", en: "the user"),
            Self::Host => say!(lang, zh: "主机名", en: "the host"),
            Self::Port => say!(lang, zh: "端口", en: "the port"),
            Self::Database => say!(lang, zh: "数据库名", en: "the database's name"),
        }
    }
}

impl UrlError {
    /// What is wrong, and the way out.
    #[must_use]
    pub fn message(self, lang: Lang) -> String {
        let forms = "postgresql://user@host:5432/postgres, mysql://user@host:3306";
        match self {
            Self::Empty => say!(lang,
                zh: "地址是空的。如果它来自环境变量，这个变量设置了吗？",
                en: "the address is empty. If it comes from a variable, is that variable set?"),
            Self::Scheme => say!(lang,
                zh: "地址的开头不是postgresql://或mysql://。写法是：{forms}",
                en: "the address doesn't begin with postgresql:// or mysql://; write one like these: {forms}"),
            Self::OtherDatabase(scheme) => say!(lang,
                zh: "不支持{scheme}:开头的地址，--on只能直连PostgreSQL、MySQL或MariaDB。不加--on，就用内置的SQLite检查",
                en: "{scheme}: addresses don't work, since --on connects straight to PostgreSQL, MySQL or MariaDB; without --on, a check uses the built-in SQLite"),
            Self::Password => say!(lang,
                zh: "密码里有@、/、?或#，看不出它到哪里结束。把密码放进环境变量PGPASSWORD或MYSQL_PWD",
                en: "the password has an @, a /, a ? or a #, so it's unclear where it ends; put it into PGPASSWORD or MYSQL_PWD"),
            Self::Malformed(Part::Port) => say!(lang,
                zh: "端口不是1到65535之间的数。写法是：{forms}",
                en: "the port isn't a number from 1 to 65535; write an address like these: {forms}"),
            Self::Malformed(Part::Host) => say!(lang,
                zh: "主机名读不懂。请写域名、IP地址或套接字的路径。URL里的IPv6地址要加方括号：[::1]",
                en: "the host can't be read; write a name, an IP address or a socket's path. In a URL, an IPv6 address needs brackets: [::1]"),
            Self::Malformed(part) => {
                let part = part.name(lang);
                say!(lang,
                    zh: "{part}读不懂。写法是：{forms}",
                    en: "{part} can't be read; write an address like these: {forms}")
            }
            Self::Unexpanded(part) => {
                let part = part.name(lang);
                say!(lang,
                    zh: "{part}里有没展开的变量，形如${{NAME}}。请换成变量的值。shell不展开单引号里的变量",
                    en: "{part} still has a variable such as ${{NAME}}; put its value there. A shell expands no variable between single quotes")
            }
            Self::Quote => say!(lang,
                zh: "地址里有引号没有闭合",
                en: "a quote in the address isn't closed"),
            Self::Keyword => say!(lang,
                zh: "地址里有一项不是name=value的形式。带空格的值要加单引号：password='a b'",
                en: "a word in the address isn't of the form name=value; put a value with spaces in single quotes: password='a b'"),
            Self::Separator => say!(lang,
                zh: "参数之间的分隔符不对。URL写成…/shop?user=li&port=5432，host=… port=…之间用空格",
                en: "a parameter follows the wrong separator; write …/shop?user=li&port=5432 in a URL, and spaces between host=… port=…"),
            Self::Value(name) => say!(lang,
                zh: "参数{name}的值用不了。请改正或去掉这个参数",
                en: "the parameter {name} has a value that fencelab can't use; correct it or leave it out"),
            Self::Unsupported(name) => say!(lang,
                zh: "参数{name}决定连接哪台服务器，fencelab不支持。请去掉它，直接写主机和端口",
                en: "the parameter {name} decides which server to connect to, and fencelab doesn't support it; leave it out, and name the host and the port"),
            Self::VariableValue(name) => say!(lang,
                zh: "环境变量{name}的值用不了。请改正或去掉这个变量",
                en: "the variable {name} has a value that fencelab can't use; correct it or unset it"),
            Self::UnsupportedVariable(name) => say!(lang,
                zh: "环境变量{name}决定psql连接哪台服务器，而fencelab不支持，所以没有连接。请去掉这个变量，在地址里写主机和端口",
                en: "{name} decides which server psql connects to, and fencelab doesn't support it, so it didn't connect; unset {name}, and name the host and the port in the address"),
            Self::Isolation => say!(lang,
                zh: "地址里有参数设置隔离级别，fencelab不会应用它。请去掉这个参数，在脚本里用SET设置隔离级别",
                en: "a parameter sets the isolation level, and fencelab wouldn't apply it; leave it out, and SET the level in the script"),
            Self::Hosts => say!(lang,
                zh: "地址里有多个主机或端口。请只写一个主机和一个端口",
                en: "the address lists several hosts or ports; name one host and one port"),
            Self::Tls => say!(lang,
                zh: "这个地址要求TLS，fencelab不支持。请用本机的测试服务器",
                en: "this address asks for TLS, which fencelab doesn't speak; use a test server on your own machine"),
            Self::TlsVariable(name) => say!(lang,
                zh: "环境变量{name}要求加密连接，而fencelab不支持TLS，所以没有连接。请用本机的测试服务器，并去掉这个变量",
                en: "{name} asks for an encrypted connection, and fencelab doesn't speak TLS, so it didn't connect; use a test server on your own machine, and unset {name}"),
        }
    }
}
